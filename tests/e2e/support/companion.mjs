// A companion of a test's own: for other options, or for an edge that no other test purges.
import { spawn } from "node:child_process";
import { createInterface } from "node:readline";

// It serves the tests' site until the test `t` ends. Returns its address.
export async function startCompanion(t, options = []) {
  const { FAULTLINE_PROGRAM, FAULTLINE_SITE } = process.env;
  const words = ["serve", "--listen", "127.0.0.1:0", "--edge", "127.0.0.1:0", "--history", "memory", "--site", FAULTLINE_SITE];
  const env = { ...process.env, FAULTLINE_LOG: "info" };
  const child = spawn(FAULTLINE_PROGRAM, [...words, ...options], { env, stdio: ["ignore", "ignore", "pipe"] });
  t.after(() => child.kill());
  return new Promise((resolve, reject) => {
    child.once("error", reject).once("exit", (code) => reject(new Error(`the companion ended with ${code}`)));
    createInterface(child.stderr).on("line", (line) => {
      const address = /companion: listening address=(\S+)/.exec(line)?.[1];
      if (address) resolve(`http://${address}/`);
    });
  });
}
