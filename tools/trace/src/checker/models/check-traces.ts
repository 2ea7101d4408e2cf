// Validates the traces that lie among the models, each against the module that it names.
import { denyWaivers } from '@synod/checklist/internal';
import { counted } from '@synod/tla';
import { concludeReports, concludeTraces } from '@synod/validate/internal';
import type { JunitCase } from '../../terminal/junit-xml.js';
import type { ExploreFlags } from '../explore/flags.js';
import { annotations, junitCases } from '../validate/ci-reports.js';
import { type Row, undecidedRow } from './row.js';

export async function checkTraces(
  traces: readonly string[],
  dirs: readonly string[],
  { library = [], timeout, deny }: ExploreFlags,
): Promise<readonly Row[]> {
  const { executions, skippedFiles } = await concludeTraces(traces, {
    strict: true,
    invariants: true,
    libraries: [...library, ...dirs],
    timeoutMs: timeout === undefined ? undefined : timeout * 1000,
    deny,
  });
  const rows = executions.map((report): Row => {
    const test = junitCases([report])[0] as JunitCase;
    return {
      conclusion: denyWaivers(concludeReports([report], [], true), { deny }),
      outcome:
        report.verdict === 'could not tell'
          ? 'not validated'
          : `${report.verdict}, ${counted(report.events, 'event')} against ${report.against}`,
      reason:
        report.verdict === 'could not tell'
          ? report.reason?.replace(`${report.files[0]}`, '').replace(/^[:\d]+ /, '')
          : undefined,
      notes: test.output?.split('\n') ?? [],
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
