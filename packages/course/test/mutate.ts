import { transform } from 'sucrase';
import { type Mutant, mutantsOf } from '../../checker/prover/test/mutate.js';

const givenPart = (module: string): string => module.replace(/BEGIN ANSWER.*END ANSWER/s, '');

/** The first-order mutants of an answer. A run or a quiz loses one line. */
export async function mutantsOfAnswer(
  file: string,
  text: string,
  mutantsOfScript: (code: string) => readonly Mutant[],
): Promise<readonly Mutant[]> {
  if (file.endsWith('.ts'))
    return mutantsOfScript(transform(text, { transforms: ['typescript'], disableESTransforms: true }).code);
  if (file.endsWith('.tla')) {
    const mutants = await mutantsOf(file.replace('.tla', ''), text);
    return mutants.filter((mutant) => givenPart(mutant.text) === givenPart(text));
  }
  const lines = text.split('\n');
  return lines.map((line, index) => ({
    name: `without ${line}`,
    text: lines.toSpliced(index, 1).join('\n'),
  }));
}
