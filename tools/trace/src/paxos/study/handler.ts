import { didYouMean } from '@synod/conformance/internal';
import { type Algorithm, checkAlgorithm, type Project, readAlgorithms } from '@synod/models/internal';
import { InputError } from '@synod/tla';
import { findTlc } from '@synod/tlc';
import { colours } from '../../terminal/display.js';
import { terminalProgress } from '../../terminal/progress.js';
import { type AlgorithmComparison, compareWithExpected } from './compare.js';
import { studyJson, studyText } from './report.js';
import { crossCheckAlgorithm } from './tlc.js';

export interface StudyOptions {
  readonly tlc?: boolean;
  readonly json?: boolean;
  readonly color: boolean;
}

/**
 * Runs `synod study [MODEL…]`, which model-checks the bundled consensus algorithms and compares them in a table.
 *
 * @returns the exit code
 * @throws InputError if an algorithm is unknown, or TLC is requested but unavailable
 */
export async function studyCommand(
  project: Project,
  models: readonly string[],
  options: StudyOptions,
): Promise<number> {
  const started = performance.now();
  const tlc =
    options.tlc === true ? await findTlc({ log: (text) => console.error(`synod: ${text}`) }) : undefined;
  const progress = terminalProgress();
  const rows: AlgorithmComparison[] = [];
  try {
    for (const algorithm of selectAlgorithms(await readAlgorithms(project), models)) {
      progress(`exploring ${algorithm.model}`);
      const entry = project.models.find(({ name }) => name === algorithm.model);
      const checked = await checkAlgorithm(algorithm);
      const row = compareWithExpected(checked, entry);
      if (tlc !== undefined) progress(`running TLC on ${algorithm.model}`);
      const tlcDifferences = tlc === undefined ? [] : await crossCheckAlgorithm(checked, tlc);
      rows.push({ checked, differences: [...row.differences, ...tlcDifferences] });
    }
  } finally {
    progress.done();
  }
  const exitCode = rows.every(({ differences }) => differences.length === 0) ? 0 : 1;
  const result = { rows, exitCode, seconds: (performance.now() - started) / 1000 } as const;
  console.log(options.json === true ? studyJson(result) : studyText(result, colours(options.color)));
  return exitCode;
}

/** Selects the named algorithms, or all if there are no names. */
function selectAlgorithms(all: readonly Algorithm[], names: readonly string[]): readonly Algorithm[] {
  const known = all.map(({ model }) => model);
  const unknown = names.find((name) => !known.includes(name));
  if (unknown !== undefined) {
    const message = `unknown algorithm ${unknown}${didYouMean(unknown, known)}; expected one of ${known.join(', ')}`;
    throw new InputError('unknown-model', message);
  }
  return names.length === 0 ? all : all.filter(({ model }) => names.includes(model));
}
