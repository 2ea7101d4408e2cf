import { statSync } from 'node:fs';
import type { PaxosView, TraceHeader } from '@synod/conformance/internal';
import { openProject } from '@synod/models/internal';
import { type PageContent, toValidatedTrace } from '@synod/page';
import { isMapping } from '@synod/page/internal';
import { readTextSync } from '@synod/tla/node/internal';
import { concludeTraces, hasObservedTrace, traceFiles } from '@synod/validate/internal';

/** Validates a run of the Paxos kit, which the browser cannot do. Returns undefined for any other files. */
export async function paxosContent(
  args: readonly string[],
  paths: readonly string[],
): Promise<PageContent | undefined> {
  const files = paths.filter((path) => statSync(path, { throwIfNoEntry: false })?.isFile());
  if (files.some((file) => /\.(?:tla|cfg)$/.test(file))) return undefined;
  const map = files.find((name) => name.endsWith('.json') && isMapping({ name, text: readTextSync(name) }));
  // The page itself reports an invalid mapping.
  if (!(await hasObservedTrace(files, map, isPaxosKit).catch(() => false))) return undefined;
  const traces = args.filter((path) => path !== map);
  // Merging would discard the order of a single file.
  const together = traceFiles(traces, [map], map === undefined ? {} : { map }).files.length > 1;
  let view: PaxosView | undefined;
  const host = {
    openProject: () => openProject(undefined),
    onPaxosRun: (_: unknown, run: PaxosView) => void (view = run),
  };
  const { executions, skippedFiles } = await concludeTraces(traces, { map, together }, host);
  const results = executions.map((report) => ({ ...toValidatedTrace(report, undefined), ...view }));
  const problems = skippedFiles.map(({ file, reason }) => `Skipped ${file}: ${reason}`);
  return { judged: results, problems };
}

const isPaxosKit = ({ spec, model }: TraceHeader): boolean => spec === 'ObservedPaxos' && model === undefined;
