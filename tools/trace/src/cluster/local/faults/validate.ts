import { readFileSync } from 'node:fs';
import type { TraceReport } from '@synod/conformance';
import { readTrace, reportTrace } from '@synod/conformance/internal';
import { headline } from '@synod/conformance/text/internal';
import { openProject, typeScriptTarget } from '@synod/models/internal';
import { validateLog } from '@synod/monitors/internal';
import { stepChecker } from '@synod/validate/internal';

/** The result of validating traces against their specification. */
export interface CheckedTrace {
  readonly events: number;
  /** The highest ballot, if known. */
  readonly ballots?: number | undefined;
  readonly seconds: number;
  /** The failure message, or undefined if the traces conform. */
  readonly failure: string | undefined;
}

/** Returns a validator for single-decree traces, which must satisfy both Paxos.tla and the Paxos kit. */
export async function createInstanceValidator(): Promise<(file: string) => Promise<CheckedTrace>> {
  const project = await openProject(undefined);
  const target = await typeScriptTarget(project, 'Paxos', undefined, undefined);
  const checkWithKit = await stepChecker(project);
  return async (file) => {
    const trace = await readTrace({ chunks: [readFileSync(file, 'utf8')], file });
    const report = reportTrace(trace, target, [file], { engine: 'model' });
    if (report.verdict !== 'conforms') return toCheckedTrace(report);
    const observed = checkWithKit(trace, [file]);
    if (observed === undefined) throw new Error("expected a node's trace to have every ballot and value");
    return toCheckedTrace(observed.verdict === 'conforms' ? report : observed);
  };
}

/** Validates the traces of a replicated log's members against ReplicatedLog.tla. */
export async function validateMembers(
  files: readonly string[],
  progress: (activity: string) => void,
): Promise<CheckedTrace> {
  const context = { expired: () => false, progress };
  return toCheckedTrace(await validateLog(() => openProject(undefined), files, {}, context));
}

function toCheckedTrace(report: TraceReport): CheckedTrace {
  const { events, ballots, seconds, verdict, reason } = report;
  const failure = verdict === 'conforms' ? undefined : (headline(report) ?? reason ?? verdict);
  return { events, ballots, seconds, failure };
}
