// Validates the traces that lie among the models, each against the module that it names.
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { denyWaivers } from '@synod/checklist/internal';
import { denyInReport } from '@synod/conformance/internal';
import { escapeInvisible } from '@synod/conformance/text';
import { counted } from '@synod/tla';
import type { TraceReport } from '@synod/validate';
import { concludeReports, concludeTraces } from '@synod/validate/internal';
import type { JunitCase } from '../../terminal/junit-xml.js';
import type { ExploreFlags } from '../explore/flags.js';
import { brokenRuleText } from '../validate/broken-rules.js';
import { annotations, junitCases } from '../validate/ci-reports.js';
import { nameOf } from './find-models.js';
import { type Row, undecidedRow } from './row.js';

export async function checkTraces(
  traces: readonly string[],
  modules: readonly string[],
  { library = [], constant, timeout, deny }: ExploreFlags,
): Promise<readonly Row[]> {
  // If two modules have one name, a trace could mean either, so their directories are not searched.
  const twins = modules.filter((file) =>
    modules.some((other) => other !== file && nameOf(other) === nameOf(file)),
  );
  const unsearched = modules.filter((file) => twins.some((twin) => dirname(twin) === dirname(file)));
  const dirs = new Set(modules.filter((file) => !unsearched.includes(file)).map((file) => dirname(file)));
  const { executions, skippedFiles } = await concludeTraces(traces, {
    strict: true,
    invariants: true,
    libraries: [...library, ...dirs],
    timeoutMs: timeout === undefined ? undefined : timeout * 1000,
    constant,
    deny,
  });
  const isAlone = executions.length === 1;
  const rows = executions.map((found): Row => {
    const searched = [...library, ...found.files.map((file) => dirname(file))];
    const report = denyInReport(withUnsearchedModules(found, unsearched, searched), { deny });
    const test = junitCases([report])[0] as JunitCase;
    const outcome = `${report.verdict}, ${counted(report.events, 'event')} against ${report.against}`;
    const rule = isAlone ? [] : escapeInvisible(brokenRuleText(report));
    // The `not checked` lines of several runs are printed together.
    const [noted] = isAlone ? [test] : junitCases([{ ...report, unchecked: [] }]);
    return {
      conclusion: denyWaivers(concludeReports([report], [], true), { deny }),
      outcome: report.verdict === 'could not tell' ? 'not validated' : [outcome, ...rule].join(', '),
      reason:
        report.verdict === 'could not tell'
          ? report.reason?.replace(`${report.files[0]}`, '').replace(/^[:\d]+ /, '')
          : undefined,
      notes: noted?.output?.split('\n') ?? [],
      test,
      annotations: annotations([report]),
      result: report,
    };
  });
  return [
    ...rows,
    ...skippedFiles.map(({ file, reason }) => ({
      ...undecidedRow({}, 'skipped', { name: file, error: reason }),
      reason,
    })),
  ];
}

/** A bundled module must not stand in for the user's unnoticed. */
function withUnsearchedModules(
  report: TraceReport,
  modules: readonly string[],
  searched: readonly string[],
): TraceReport {
  if (searched.some((dir) => existsSync(join(dir, `${report.spec}.tla`)))) return report;
  const reason =
    'the trace did not use it, because a module in its directory has a namesake elsewhere. Pass that directory to --library';
  const listed = modules
    .filter((file) => nameOf(file) === report.spec)
    .map((name) => ({ kind: 'cfg', name, status: 'waived', waiver: 'left-out', reason }) as const);
  return { ...report, unchecked: [...(report.unchecked ?? []), ...listed] };
}
