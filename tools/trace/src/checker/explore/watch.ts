import { setTimeout as sleep } from 'node:timers/promises';
import { Checklist, type Conclusion } from '@synod/checklist/internal';
import { InputError } from '@synod/tla';
import { supervise } from '../../supervise.js';
import { clearStatusLine } from '../../terminal/progress.js';
import { namedFds } from '../../terminal/supervisor.js';
import { projectOpener, type Task } from '../check/task.js';
import { type ExploreFlags, toOptions } from './flags.js';
import { resolveModel } from './resolve-model.js';
import { selectEngine } from './tlc/select.js';
import { trackModelFiles } from './watched-files.js';

/** Unlike file system events, polling also works for missing files, saves by renaming, and mounted volumes. */
const pollMs = 150;

/** Runs `--watch` until a signal arrives. That is an interruption, whatever the last check found. */
export async function watchCommand(task: Task): Promise<Conclusion> {
  const flags = task.forModels;
  await requireWatchable(flags);
  const { file } = await resolveModel(projectOpener(task.project), task.operands[0] ?? '', flags);
  const stop = new AbortController();
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => stop.abort());
  while (!stop.signal.aborted) await checkUntilSaved(task, await trackModelFiles(file, flags), stop.signal);
  return new Checklist([{ kind: 'search', name: 'the state space' }]).conclude({ isInterrupted: true });
}

/** No save can repair the command line, so its mistakes end the command. */
async function requireWatchable(flags: ExploreFlags): Promise<void> {
  const flag = (['json', 'checkpoint', 'distributed'] as const).find((name) => flags[name] !== undefined);
  if (flag !== undefined)
    throw new InputError('options', `--watch cannot be combined with --${flag}: remove one of them`);
  if (namedFds().length > 0)
    throw new InputError('options', '--watch cannot reopen a pipe: use a regular file');
  toOptions(flags);
  await selectEngine(flags);
}

async function checkUntilSaved(
  task: Task,
  changedFile: () => string | undefined,
  stop: AbortSignal,
): Promise<void> {
  if (stop.aborted) return;
  const abandon = new AbortController();
  const check = supervise({ task, abandon: abandon.signal }).finally(() => {
    if (!abandon.signal.aborted && !stop.aborted)
      console.error('synod: waiting for changes; press Ctrl-C to stop');
  });
  const saved = await nextChange(changedFile, stop);
  // The supervisor handles a signal itself, and prints the result so far.
  if (saved !== undefined) abandon.abort();
  await check;
  if (saved === undefined) return;
  clearStatusLine();
  console.error(`\nsynod: ${saved} changed; checking again`);
  // An editor may save in several steps.
  await sleep(pollMs);
}

async function nextChange(
  changedFile: () => string | undefined,
  stop: AbortSignal,
): Promise<string | undefined> {
  while (!stop.aborted) {
    const file = changedFile();
    if (file !== undefined) return file;
    await sleep(pollMs);
  }
  return undefined;
}
