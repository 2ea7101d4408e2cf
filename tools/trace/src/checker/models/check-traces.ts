// Validates the traces of a command that also checks models, and gives each run a row.
import { Checklist } from '@synod/checklist/internal';
import { escapeInvisible } from '@synod/conformance/text/internal';
import { openProject } from '@synod/models/internal';
import { counted } from '@synod/tla/internal';
import type { TraceReport } from '@synod/validate';
import { concludeReports, type SkippedFile } from '@synod/validate/internal';
import type { JunitCase } from '../../terminal/junit-xml.js';
import { brokenRuleText } from '../validate/broken-rules.js';
import { annotations, junitCases, skippedFileAnnotations } from '../validate/ci-reports.js';
import { validatePaths } from '../validate/handler.js';
import type { ValidateOptions } from '../validate/options.js';
import type { TracesJob } from './job.js';
import { type JobResult, type Row, undecidedRow } from './row.js';

export async function checkTraces(job: TracesJob, flags: ValidateOptions): Promise<JobResult> {
  const { library = [], constant = [], allow = [], deny = [], timeout, html, color, separately } = flags;
  const shared = {
    library,
    constant,
    allow,
    deny,
    color,
    ...(timeout && { timeout }),
    ...(html && { html }),
    ...(separately && { separately }),
  };
  const options = job.hasOwnOptions ? flags : shared;
  const { result, viewerTraces } = await validatePaths(
    () => openProject(job.project),
    job.traces,
    options,
    job,
  );
  const { executions, skippedFiles, shard } = result;
  const isAlone = executions.length === 1;
  // Among the models, each file must have events of its own.
  const events = job.hasOwnOptions ? executions.reduce((sum, { matched }) => sum + matched, 0) : undefined;
  const models =
    html === undefined
      ? []
      : await (await import('../page/viewed-models.js')).traceModels(executions, options);
  const rows = executions.map((report, index): Row => {
    const test = junitCases([report])[0] as JunitCase;
    const model = [report.against, ...(report.cfg === undefined ? [] : [`with ${report.cfg}`])].join(', ');
    const outcome = `${report.verdict}, ${counted(report.events, 'event')} against ${model}`;
    const rule = isAlone ? [] : escapeInvisible(brokenRuleText(report));
    // The row names the cfg file, and the `not checked` lines of several runs are printed together.
    const { cfg: _, ...rest } = report;
    const [noted] = junitCases([isAlone ? rest : { ...rest, unchecked: [] }]);
    return {
      conclusion: concludeReports([report], [], undefined, events),
      outcome: report.verdict === 'could not tell' ? 'not validated' : [outcome, ...rule].join(', '),
      reason: report.verdict === 'could not tell' ? withoutLocation(report) : undefined,
      notes: noted?.output?.split('\n') ?? [],
      test,
      annotations: annotations([report]),
      result: report,
      viewed: viewerTraces[index],
      viewedModel: models[index],
    };
  });
  const isOnlyInput = rows.length === 0 && shard === undefined;
  return { rows: [...rows, ...skippedFiles.map((file) => skippedRow(file, isOnlyInput, options))], shard };
}

function withoutLocation({ files: [file = ''], reason }: TraceReport): string | undefined {
  return reason?.startsWith(`${file}:`) === true ? reason.slice(file.length).replace(/^[:\d]+ /, '') : reason;
}

function skippedRow(
  { file, reason }: SkippedFile,
  isOnlyInput: boolean,
  { allow, deny }: ValidateOptions,
): Row {
  const check = { kind: 'trace', name: file } as const;
  const checklist = new Checklist([check]);
  checklist.remark(check, 'skipped-lines', reason);
  const conclusion = checklist.conclude({ allow, deny });
  const row = undecidedRow({}, `skipped: ${reason}`, { name: file, error: reason });
  if (isOnlyInput) return { ...row, reason };
  if (conclusion.verdict !== 'passed') return { ...row, conclusion, reason };
  const test = { name: file, seconds: 0, skipped: reason };
  return { ...row, conclusion, test, annotations: skippedFileAnnotations([{ file, reason }], false) };
}
