// What the scripts of `cargo xtask bench page` share.

/**
 * All of a benchmark's cases, or only the first under `cargo xtask bench --short`.
 * @template T
 * @param {Iterable<T>} all
 */
export function cases(all) {
  const list = [...all];
  if (list.length === 0) {
    throw new Error("this benchmark has found no case to measure");
  }
  return process.env.FAULTLINE_SHORT_RUN ? list.slice(0, 1) : list;
}
