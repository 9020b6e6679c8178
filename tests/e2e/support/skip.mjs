// The option `skip` of a test that needs a program. Under `CI` nothing is skipped: the file fails.
export function skipWithout(program, isHere) {
  if (!isHere && process.env.CI) {
    throw new Error(`${program} is missing, and under CI no test is skipped`);
  }
  return !isHere && `no ${program}`;
}
