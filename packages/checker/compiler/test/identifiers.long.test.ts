import { key } from '@synod/tla';
import { expect, it } from 'vitest';
import { compiledUnits, countsOf, moduleOf } from './support.js';

/**
 * Binds N in every possible position. Each element of `Result` is 1, whatever N is called. SANY accepts all the names
 * in the test below.
 */
const units = `Ap(Op(_)) == Op(x)
Parameter(N) == N + 1
Result == <<
  Parameter(0),
  (LET N == 1 IN N),
  (LET N(q) == q IN N(1)),
  (LET N[q \\in {0, 1}] == IF q = 0 THEN 1 ELSE N[q - 1] IN N[1]),
  (IF \\E N \\in {x, 5} : N = 5 THEN 1 ELSE 0),
  (CHOOSE N \\in {1, x + 5} : N = 1),
  (CHOOSE q \\in {N + x : N \\in {1 - x}} : TRUE),
  [N \\in {x} |-> N + 1 - x][x],
  [N |-> 1, other |-> x].N,
  [[N |-> 0, other |-> x] EXCEPT !.N = @ + 1].N,
  Cardinality({<<N, q>> \\in {<<x, x>>} : N = q}),
  Ap(LAMBDA N : N + 1 - x),
  Len(SelectSeq(<<x, 9>>, LAMBDA N : N = 9))
>>
Act(N) == x < 2 /\\ x' = x + N
Next == (\\E step \\in {1} : Act(step)) /\\ UNCHANGED y
Right == \\A place \\in DOMAIN Result : Result[place] = 1`;

// These start with a digit, are JavaScript keywords, or occur in the generated code.
it.each(
  '1b 2bMsgs 0x1 class arguments await eval this __proto__ constructor S K R out p0 s at _a a_'.split(' '),
)('a name may be %s', async (name) => {
  const text = units.replaceAll(/\bN\b/g, name);
  const { engine } = await compiledUnits(text, 'INIT Init NEXT Next INVARIANT Right CHECK_DEADLOCK FALSE');
  expect(await countsOf(engine)).toBe('complete 3 3 3');
  const module = await moduleOf(text);
  expect(key(module.evaluate('Result', { x: 0, y: 0 }))).toBe(`<<${Array(13).fill(1).join(', ')}>>`);
});
