import type { Conclusion } from '@synod/checklist/internal';
import type { CheckModelOptions } from '@synod/explorer';
import { type CheckRun, type Host, type Phases, runCheck } from '@synod/explorer/internal';
import type { Project } from '@synod/models/internal';
import { thousands } from '@synod/tla/internal';
import { exitCodeOf } from '../../terminal/conclusion.js';
import { terminalProgress } from '../../terminal/progress.js';
import { notifySupervisor } from '../../terminal/supervisor.js';
import { raiseOptimisationThreshold } from '../optimisation-threshold.js';
import { publishResult } from '../reports/publish.js';
import { type ExploreFlags, flagNames, toOptions } from './flags.js';
import { limitHeapGrowth } from './heap-growth.js';
import { outputOf } from './output.js';
import { type Report, toReport } from './report.js';
import { resolveModel } from './resolve-model.js';
import { onceSigint, prestartSigintWatcher } from './sigint.js';
import { snapshotSender } from './snapshots.js';
import { summaryText } from './summary.js';
import { selectEngine } from './tlc/select.js';

/** Runs `synod explore MODEL|FILE.tla`. */
export async function exploreCommand(
  openProject: () => Promise<Project>,
  model: string,
  flags: ExploreFlags,
): Promise<Conclusion> {
  prestartSigintWatcher();
  if (notifySupervisor !== undefined) limitHeapGrowth();
  const options = toOptions(flags);
  const phases = await selectEngine(flags);
  const { file, bundled } = await resolveModel(openProject, model, flags);
  // With --json, standard output must contain nothing but the result.
  const onPrint = flags.json === true ? console.error : console.log;
  const run = await checkInTerminal(file, flags, { ...options, onPrint }, phases);
  const report = toReport(run, flags, flags.config === undefined ? bundled?.entry : undefined);
  await print(report);
  if (
    /specs[\\/]study[\\/]\w+\.tla$/.test(file) &&
    flags.config === undefined &&
    exitCodeOf(report.conclusion) === 0
  ) {
    const note = (await import('./study-note.js')).studyNote(file);
    if (note !== undefined) console.error(`synod: ${note}`);
  }
  await publishResult('explore', report.conclusion, flags, {
    cases: async () => [(await import('./ci-reports.js')).junitCase(report)],
    writeOthers: () => saveCounterexample(report),
    annotations: async () => (await import('./ci-reports.js')).annotations(report),
    async html() {
      const specification = (await import('../page/viewed-models.js')).viewedModel(
        report,
        summaryText(report),
      );
      return (await import('@synod/page')).pageText({ specification });
    },
  });
  return report.conclusion;
}

/** Runs the check with a progress line. The first Ctrl-C aborts the search, and a second Ctrl-C terminates the process. */
export function checkInTerminal(
  file: string,
  flags: ExploreFlags,
  options: CheckModelOptions,
  phases: Phases | undefined,
  { sharesAllowances = false }: Pick<Host, 'sharesAllowances'> = {},
): Promise<CheckRun> {
  const controller = new AbortController();
  const abort = (): void => {
    notifySupervisor?.({ type: 'stopping' });
    controller.abort();
  };
  const progress = terminalProgress();
  let nextStatusAt = 0;
  const onProgress: CheckModelOptions['onProgress'] = ({ states, depth, queued, walks = 0 }) => {
    const status =
      queued === undefined
        ? `${thousands(walks)} walks, ${thousands(states)} states`
        : `depth ${depth}: ${thousands(states)} distinct states, ${thousands(queued)} queued`;
    if (notifySupervisor === undefined || process.stderr.isTTY) progress(status);
    else if (performance.now() >= nextStatusAt) {
      // Waking the supervisor after every time slice would cost 1% of the search.
      nextStatusAt = performance.now() + 1000;
      notifySupervisor({ type: 'progress', status });
    }
  };
  return runCheck(
    file,
    { ...options, signal: controller.signal, onProgress },
    {
      optionName: (option) => flagNames[option],
      sharesAllowances,
      onDownload: (text) => console.error(`synod: ${text}`),
      async aroundSearch(search) {
        const removeHandler = await onceSigint(abort);
        // Not earlier, because the thread that waits for SIGINT would start more slowly.
        raiseOptimisationThreshold();
        try {
          return await search(abort);
        } finally {
          removeHandler();
          progress.done();
        }
      },
    },
    phases,
    notifySupervisor && snapshotSender(flags, notifySupervisor),
  );
}

async function print(report: Report): Promise<void> {
  const { stdout, stderr } = await outputOf(report);
  notifySupervisor?.({ type: 'printing' });
  console.log(stdout);
  if (stderr !== '') console.error(stderr);
}

async function saveCounterexample({ result, flags }: Report): Promise<void> {
  if (flags.saveTrace === undefined) return;
  const message = await (await import('./save-trace.js')).saveTrace(flags.saveTrace, result);
  if (flags.json === true) console.error(`synod: ${message}`);
  else console.log(message);
}
