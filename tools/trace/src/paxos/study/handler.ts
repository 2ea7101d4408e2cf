import { didYouMean } from '@synod/conformance/internal';
import type { Project } from '@synod/models/internal';
import { InputError } from '@synod/tla';
import { findTlc } from '@synod/tlc';
import { colours, terminalProgress } from '../../terminal/display.js';
import { type Algorithm, readAlgorithms } from './algorithms.js';
import { judgeAlgorithm } from './check-algorithm.js';
import { compareWithKnown, type StudyRow } from './compare.js';
import { studyJson, studyText } from './report.js';
import { otherVerdicts } from './tlc.js';

export interface StudyOptions {
  readonly tlc?: boolean;
  readonly json?: boolean;
  readonly color: boolean;
}

/**
 * `synod study [MODEL…]`: searches the algorithms of the study for runs in which they fail, and prints them as one table.
 *
 * @returns the exit code
 * @throws InputError if there is no such algorithm, or TLC is asked for and cannot be had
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
  const rows: StudyRow[] = [];
  try {
    for (const algorithm of chosen(await readAlgorithms(project), models)) {
      progress(`exploring ${algorithm.model}`);
      const entry = project.models.find(({ name }) => name === algorithm.model);
      const judged = await judgeAlgorithm(algorithm);
      const row = compareWithKnown(judged, entry);
      if (tlc !== undefined) progress(`running TLC on ${algorithm.model}`);
      const others = tlc === undefined ? [] : await otherVerdicts(judged, tlc);
      rows.push({ judged, differs: [...row.differs, ...others] });
    }
  } finally {
    progress.done();
  }
  const exitCode = rows.every(({ differs }) => differs.length === 0) ? 0 : 1;
  const result = { rows, exitCode, seconds: (performance.now() - started) / 1000 } as const;
  console.log(options.json === true ? studyJson(result) : studyText(result, colours(options.color)));
  return exitCode;
}

/** The algorithms with these names, or all. */
function chosen(all: readonly Algorithm[], names: readonly string[]): readonly Algorithm[] {
  const known = all.map(({ model }) => model);
  const unknown = names.find((name) => !known.includes(name));
  if (unknown !== undefined) {
    const message = `the study has no algorithm ${unknown}${didYouMean(unknown, known)}: there are ${known.join(', ')}`;
    throw new InputError('unknown-model', message);
  }
  return names.length === 0 ? all : all.filter(({ model }) => names.includes(model));
}
