import { Checklist, type Conclusion, type RemarkOptions, settle } from '@synod/checklist/internal';
import {
  checkLivenessModel,
  chooseLivenessModels,
  type LivenessModel,
  openLivenessModel,
  type Project,
} from '@synod/models/internal';
import { thousands } from '@synod/tla/internal';
import { findTlc, type Tlc } from '@synod/tlc';
import { bundledChecklist } from '../../checker/open/bundled-checklist.js';
import { colours } from '../../terminal/display.js';
import { terminalProgress } from '../../terminal/progress.js';
import { liveJson, liveText } from './report.js';
import { concludeRows, type LiveResult, type LiveRow, livePolicy } from './result.js';
import { tlcVerdict } from './tlc.js';

export interface LiveOptions extends RemarkOptions {
  readonly tlc?: boolean;
  readonly json?: boolean;
  readonly color: boolean;
}

/**
 * Runs `synod live [MODEL…]`, which checks that the formula `LiveSpec` (the specification with its liveness
 * assumptions) implies the liveness property `Success`. It repeats the check with each conjunct of `LiveSpec` dropped in
 * turn. Prints one table per model, and a lasso-shaped counterexample for each violation.
 */
export async function liveCommand(
  project: Project,
  names: readonly string[],
  options: LiveOptions,
): Promise<Conclusion> {
  const models = await Promise.all(
    chooseLivenessModels(names).map((entry) => openLivenessModel(project, entry)),
  );
  const tlc =
    options.tlc === true ? await findTlc({ log: (text) => console.error(`synod: ${text}`) }) : undefined;
  const results: LiveResult[] = [];
  for (const model of models) results.push(await check(project, model, tlc));
  const checklist = new Checklist();
  for (const result of results) checklist.include(result.conclusion, result.model.entry.name);
  const conclusion = settle(checklist.conclude(), options);
  console.log(
    options.json === true ? liveJson(results, conclusion) : liveText(results, colours(options.color)),
  );
  return conclusion;
}

async function check(project: Project, model: LivenessModel, tlc: Tlc | undefined): Promise<LiveResult> {
  const progress = terminalProgress();
  const report = (activity: string): void => progress(`${model.entry.name}: ${activity}`);
  try {
    report('exploring');
    const start = performance.now();
    const checked = checkLivenessModel(model, (states) => report(`${thousands(states)} states`));
    const seconds = (performance.now() - start) / 1000;
    const checklist = await bundledChecklist(project, model.entry, livePolicy);
    const rows: LiveRow[] = [];
    for (const row of checked.rows) {
      if (tlc !== undefined)
        report(
          `running TLC, ${row.dropped === undefined ? 'nothing dropped' : `${row.dropped.name} dropped`}`,
        );
      const verdict =
        tlc === undefined ? undefined : await tlcVerdict(tlc, project, model, row.dropped?.name);
      rows.push({ ...row, tlc: verdict });
    }
    return { model, graph: checked.graph, rows, seconds, conclusion: concludeRows(checklist, rows) };
  } finally {
    progress.done();
  }
}
