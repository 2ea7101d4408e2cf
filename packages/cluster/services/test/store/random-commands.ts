/** A fixed pseudo-random sequence of commands: valid, invalid, and valid only after a store upgrade. */
export function* randomCommands(count: number): Generator {
  let seed = 1;
  const randomBelow = (limit: number) => (seed = (seed * 48_271) % 2_147_483_647) % limit;
  const oneOf = (...all: readonly unknown[]) => all[randomBelow(all.length)];
  const oneIn = (times: number, rare: unknown, usual?: unknown) => (randomBelow(times) === 0 ? rare : usual);
  const key = () => oneIn(40, oneOf(Buffer.of(), 'x', 5, null), Buffer.of(randomBelow(4)));
  const list = (make: () => unknown) =>
    randomBelow(60) === 0
      ? oneOf(5, [null], Array(129).fill(null))
      : Array.from({ length: randomBelow(3) }, make);
  const condition = () => ({
    key: key(),
    target: oneOf('version', 'lease', 'value', 'mod', 'create'),
    result: oneIn(9, 'x', oneOf('=', '!=', '<', '>')),
    value: oneOf(0, 1, 2, 0, 1, -1, '1', key()),
  });
  const txn = (depth: number): object => ({
    type: 'txn',
    large: oneIn(9, true),
    compare: list(condition),
    success: list(() => operation(depth)),
    failure: list(() => operation(depth)),
  });
  const operation = (depth: number): object =>
    randomBelow(12) === 0 && depth < 3
      ? txn(depth + 1)
      : {
          type: oneIn(
            9,
            oneOf('filtered-range', 'grant', 'renew', 'note', null),
            oneOf('put', 'delete', 'range'),
          ),
          key: key(),
          rangeEnd: oneIn(2, key()),
          value: oneIn(12, 'keep', key()),
          lease: oneIn(6, oneOf(1, '1', 'keep', -1, 9)),
          prevKv: randomBelow(2) === 0,
          limit: randomBelow(3),
          sort: oneOf('key', 'mod', 'value'),
          minModRevision: oneIn(3, randomBelow(500)),
        };
  for (let i = 0; i < count; i += 1) yield randomBelow(2) === 0 ? operation(0) : txn(0);
}
