/** The start of the test module. Each case that follows it binds a name that may already be in scope. */
export const preamble = `---- MODULE Hidden ----
EXTENDS Integers, FiniteSets, Extended
CONSTANTS set, Apply(_)
VARIABLES var
def == 1
op(arg) == 1
fun[elem \\in set] == 1
INSTANCE Given WITH given <- var
inst == INSTANCE Small WITH k <- 1
LOCAL INSTANCE Sequences
HO(Op(_)) == 1
Other == LET inner == 1 IN inner
ASSUME truth == TRUE
THEOREM claim == TRUE
`;

export const otherModules: Readonly<Record<string, string>> = {
  Extended:
    '---- MODULE Extended ----\nCONSTANT extConst\nVARIABLE extVar\nextDef == 1\nLOCAL extLocal == 1\n====',
  Given: '---- MODULE Given ----\nVARIABLE given\ngivenDef == 1\nLOCAL givenLocal == 1\n====',
  Small: '---- MODULE Small ----\nCONSTANT k\nsmallDef == 1\n====',
};

/** Every position that can bind `N` in a definition D. SANY treats them alike. */
const positions: readonly string[] = [
  'D == \\E N \\in set : TRUE',
  'D == \\A N \\in set : TRUE',
  'D == \\E other, N \\in set : TRUE',
  'D == \\E other \\in set, N \\in set : TRUE',
  'D == \\A <<other, N>> \\in set : TRUE',
  'D == CHOOSE N \\in set : TRUE',
  'D == CHOOSE <<N, other>> \\in set : TRUE',
  'D == CHOOSE N : TRUE',
  'D == {N \\in set : TRUE}',
  'D == {<<N, other>> \\in set : TRUE}',
  'D == {1 : N \\in set}',
  'D == [N \\in set |-> 1]',
  'D == HO(LAMBDA N : 1)',
  'D == LET N == 1 IN 1',
  'D == LET N(other) == 1 IN 1',
  'D == LET N[other \\in set] == 1 IN 1',
  'D == LET N == INSTANCE Small WITH k <- 1 IN 1',
  'D == LET other(N) == 1 IN 1',
  'D == LET other(N(_)) == 1 IN 1',
  'D == LET other[N \\in set] == 1 IN 1',
  'D == LET other(a) == INSTANCE Small WITH k <- {N \\in set : TRUE} IN 1',
  'D == LET other(N) == INSTANCE Small WITH k <- 1 IN 1',
  'D == [set EXCEPT ![{N \\in set : TRUE}] = 1]',
  'D == <<1, [a |-> IF TRUE THEN 1 ELSE {N \\in set : TRUE}]>>',
  'D(N) == 1',
  'D(N(_)) == 1',
  'D[N \\in set] == 1',
  'D(N) == INSTANCE Small WITH k <- 1',
  'ASSUME \\A N \\in set : TRUE',
  'THEOREM \\A N \\in set : TRUE',
];

/** The names that SANY rejects for N. */
const takenNames =
  'set Apply var extConst extVar extDef def op fun givenDef inst HO Nat Cardinality Len truth claim'.split(
    ' ',
  );
/** The names that SANY accepts: those bound elsewhere, local to another module, naming a module, or defined later. */
const freeNames =
  'elem arg inner extLocal givenLocal given smallDef k Extended Hidden Bags below belowVar new'.split(' ');

interface Line {
  readonly text: string;
  readonly isRejected: boolean;
}

const binders: readonly ((expression: string) => string)[] = [
  (expression) => `D == \\E bound \\in set : (${expression})`,
  (expression) => `D == {bound \\in set : (${expression}) = 1}`,
  (expression) => `D == LET bound == 1 IN ${expression}`,
  (expression) => `D == LET Other2(bound) == ${expression} IN 1`,
  (expression) => `D(bound) == ${expression}`,
  (expression) => `D[bound \\in set] == ${expression}`,
];

const lines: readonly Line[] = [
  ...positions.flatMap((position) => [
    // If a second INSTANCE has the name of an earlier one, SANY uses the first.
    ...takenNames
      .filter((name) => name !== 'inst' || !/\bN == INSTANCE/.test(position))
      .map((name) => ({ text: position.replace(/\bN\b/, name), isRejected: true })),
    ...freeNames.map((name) => ({ text: position.replace(/\bN\b/, name), isRejected: false })),
  ]),
  ...positions
    .filter((position) => position.startsWith('D == '))
    .flatMap((position) =>
      binders.map((bindAround) => ({
        text: bindAround(position.slice('D == '.length).replace(/\bN\b/, 'bound')),
        isRejected: true,
      })),
    ),
  // Names within the same list, and the name of the definition itself.
  { text: 'D == \\E a, a \\in set : TRUE', isRejected: true },
  { text: 'D == \\E a \\in set, a \\in set : TRUE', isRejected: true },
  { text: 'D == [<<a, a>> \\in set |-> 1]', isRejected: true },
  { text: 'D == HO(LAMBDA a, a : 1)', isRejected: true },
  { text: 'D(a, a) == 1', isRejected: true },
  { text: 'D(D) == 1', isRejected: true },
  { text: 'D[D \\in set] == 1', isRejected: true },
  { text: 'D[a \\in set] == {D \\in set : TRUE}', isRejected: true },
  { text: 'D == {D \\in set : TRUE}', isRejected: false },
  { text: 'D == LET a == 1 a == 2 IN 1', isRejected: true },
  { text: 'D == LET a == {b \\in set : TRUE} b == 1 IN 1', isRejected: false },
  { text: 'D == LET b == 1 a == {b \\in set : TRUE} IN 1', isRejected: true },
  { text: 'D == \\E a \\in {a \\in set : TRUE} : TRUE', isRejected: false },
  { text: 'D == \\E a \\in set, b \\in {a \\in set : TRUE} : TRUE', isRejected: false },
  { text: 'D == {a \\in set : TRUE} \\cup {a \\in set : TRUE}', isRejected: false },
  { text: 'D == [var |-> 1, set |-> 2].var', isRejected: false },
  { text: 'D == [var : set]', isRejected: false },
  { text: 'D == [set EXCEPT !.var = 1]', isRejected: false },
];

/** The line number of the first case. Each case has its own line. */
const firstLine = preamble.split('\n').length;

/** The module with all cases. */
export const moduleText: string = [
  preamble.trimEnd(),
  ...lines.map(({ text }, index) => text.replaceAll(/\bD\b/g, `D${index}`)),
  'below == 1\nVARIABLE belowVar\n====',
].join('\n');

/** The numbers of the lines that SANY rejects. */
export const rejectedLines: readonly number[] = lines.flatMap(({ isRejected }, index) =>
  isRejected ? [firstLine + index] : [],
);
