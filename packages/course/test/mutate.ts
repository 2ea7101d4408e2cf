import { transform } from 'sucrase';
import { mutantsOf } from '../../checker/prover/test/mutate.js';

interface Mutant {
  readonly name: string;
  readonly text: string;
  readonly isAboutBallots?: true;
}

const givenPart = (module: string): string => module.replace(/BEGIN ANSWER.*END ANSWER/s, '');

type Rewrite = readonly [name: string, pattern: RegExp, replacement: string];

const ballot = String.raw`(?:\b\w+\.(?:m?bal|ballot|maxV?Bal)\b(?:\[a\])?|\bmaxBal\[a\])`;
const operand = String.raw`(${ballot}|\b(?:b|bal|maxBal)\b)`;
const anyBallot = new RegExp(String.raw`(?<!\.)${ballot}`, 'g');
const above = new RegExp(`${operand} (>=?) ${operand}`, 'g');

/** Each changes nothing while all ballots are at most 3, so only a run with high ballots or gaps exposes it. */
const scriptRewrites: readonly Rewrite[] = [
  ['capped', anyBallot, 'Math.min($&, 3)'],
  ['as text', new RegExp(`${operand} ([<>]=?) ${operand}`, 'g'), 'String($1) $2 String($3)'],
  ['as text', new RegExp(`${operand} - ${operand}`, 'g'), 'String($1).localeCompare($2)'],
  ['without gaps', above, '($& && $1 - $3 <= 4)'],
];
const moduleRewrites: readonly Rewrite[] = [
  ['capped', anyBallot, '(IF $& > 3 THEN 3 ELSE $&)'],
  ['capped', /\bBallot\b/g, String.raw`{low \in Ballot : low <= 3}`],
  ['without gaps', above, String.raw`($& /\ $1 - $3 <= 4)`],
  ['without gaps', /\S+\.\.\(b-1\)/g, String.raw`{near \in $& : b - near <= 4}`],
];

function ballotMutants(text: string, rewrites: readonly Rewrite[]): readonly Mutant[] {
  return rewrites.flatMap(([name, pattern, replacement]) =>
    Array.from(text.matchAll(pattern), ({ 0: found, index }) => {
      const before = text.slice(0, index);
      return {
        name: `${before.split('\n').length}:${index - before.lastIndexOf('\n')}: ${found} → ${name}`,
        text: before + found.replace(pattern, replacement) + text.slice(index + found.length),
        isAboutBallots: true,
      };
    }),
  );
}

/** The first-order mutants of an answer. A run or a quiz loses one line. */
export async function mutantsOfAnswer(
  file: string,
  text: string,
  mutantsOfScript: (code: string) => readonly Mutant[],
): Promise<readonly Mutant[]> {
  if (file.endsWith('.ts')) {
    const { code } = transform(text, { transforms: ['typescript'], disableESTransforms: true });
    const withoutComments = code.replaceAll(/\/\/.*/g, '');
    return [...mutantsOfScript(code), ...ballotMutants(withoutComments, scriptRewrites)];
  }
  if (file.endsWith('.tla')) {
    const mutants = [
      ...(await mutantsOf(file.replace('.tla', ''), text)),
      ...ballotMutants(text, moduleRewrites),
    ];
    return mutants.filter((mutant) => givenPart(mutant.text) === givenPart(text));
  }
  const lines = text.split('\n');
  return lines.map((line, index) => ({
    name: `without ${line}`,
    text: lines.toSpliced(index, 1).join('\n'),
  }));
}
