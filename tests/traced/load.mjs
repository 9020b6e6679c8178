// The blog's mix of requests, under the names that its imported design gives their flows.
import { setTimeout as sleep } from "node:timers/promises";

import { APPLICATIONS } from "./stack.mjs";

const { mix } = APPLICATIONS.blog;
const flowOf = (line) => line.toLowerCase().split(/\W+/).filter((word) => !["1", "new"].includes(word)).join("-");

export const anyRequest = () => mix[Math.floor(Math.random() * mix.length)];
export const sum = (numbers) => numbers.reduce((all, number) => all + number, 0);
export const totalRate = (design) => sum([...design.matchAll(/rate = ([\d.]+)/g)].map(([, rate]) => Number(rate)));

// The requests of each flow under Poisson arrivals, once all have ended. `second` is when one was sent.
export async function load(ask, rate, seconds) {
  const [start, flows] = [performance.now(), {}];
  for (let due = start; due < start + seconds * 1000; due -= (Math.log(1 - Math.random()) * 1000) / rate) {
    if (due > performance.now()) {
      await sleep(due - performance.now());
    }
    const [line, sent] = [anyRequest(), performance.now()];
    const ended = (ms) => ({ second: (sent - start) / 1000, isAnswered: ms !== null, ms: performance.now() - sent });
    (flows[flowOf(line)] ??= []).push(ask(line).then(ended));
  }
  for (const [flow, requests] of Object.entries(flows)) {
    flows[flow] = await Promise.all(requests);
  }
  return flows;
}
