import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { readFiles } from '../components/files.js';
import { groupFiles, isSchedule } from '../opened-files.js';
import { parseScenario, scenarioRoute } from '../simulation/scenario.js';
import type { OpenedFile, Problem } from '../types.js';
import { problemOf, WorkerClient } from '../worker/client.js';
import { toProblem } from '../worker/problem.js';
import { withFiles } from './open-files.js';
import type { Navigation } from './use-address.js';
import type { Library } from './workspace.js';

interface FileOpener {
  readonly open: (files: readonly File[]) => void;
  /** Why the last files were rejected. */
  readonly rejection: Problem | undefined;
  readonly dismiss: () => void;
  /** Resets the view. */
  readonly openCount: number;
}

/** Opens the files that are chosen or dropped, and an embedded schedule. Either all of them are opened, or nothing changes. */
export function useFileOpener(
  navigation: Navigation,
  { bundled, problem }: Library,
  embedded: readonly OpenedFile[],
): FileOpener {
  const [rejection, reject] = useState(problem === undefined ? undefined : { message: problem });
  const [openCount, setOpenCount] = useState(0);
  const apply = (files: readonly OpenedFile[]): void => {
    const { workspace: current, view } = navigation.latest();
    const [first] = files;
    if (first !== undefined && isSchedule(first.text))
      navigation.open('cluster', current, scenarioRoute(parseScenario(first.text)));
    else if (first !== undefined) {
      const { traces, mapping } = groupFiles(files);
      const workspace = withFiles(current, files, bundled);
      const showsTrace =
        traces.length > 0 || mapping !== undefined || (view === 'logs' && workspace.traces.length > 0);
      navigation.open(showsTrace ? 'logs' : 'specification', workspace);
    }
    reject(undefined);
    setOpenCount((count) => count + 1);
  };
  /** Logs that were rejected, in case their mapping comes next. */
  const waiting = useRef<readonly OpenedFile[]>([]);
  const openTexts = async (given: readonly OpenedFile[]): Promise<void> => {
    const worker = new WorkerClient();
    try {
      const { mapping, traces } = groupFiles(given);
      const files = mapping !== undefined && traces.length === 0 ? [...waiting.current, ...given] : given;
      if (mapping === undefined) waiting.current = traces;
      if (!files.some(({ text }) => isSchedule(text)))
        await worker.call(
          'checkFiles',
          groupFiles(files),
          groupFiles(navigation.latest().workspace.traces).mapping,
        );
      else if (files.length > 1) throw new Error('Open a schedule by itself.');
      apply(files);
      waiting.current = [];
    } catch (error) {
      const cause = problemOf(error);
      reject({
        ...cause,
        message: `${cause.message} (${given.map(({ name }) => name).join(', ')}: not opened)`,
      });
    } finally {
      worker.stop();
    }
  };
  // Files are opened in the order in which they came.
  const queue = useRef(Promise.resolve());
  const open = (files: readonly File[]): void => {
    // Text that is dragged within an editor is no file.
    if (files.length === 0) return;
    queue.current = queue.current
      .then(() => readFiles(files))
      .then(openTexts, (error: unknown) => reject(toProblem(error)));
  };
  // Use a layout effect, so that a drop before the first paint is not lost.
  useLayoutEffect(() => {
    addEventListener('dragover', (event) => event.preventDefault());
    addEventListener('drop', (event) => {
      event.preventDefault();
      open([...(event.dataTransfer?.files ?? [])]);
    });
    addEventListener('hashchange', () => reject(undefined));
    if (isSchedule(embedded[0]?.text ?? '') && navigation.view === 'start') void openTexts(embedded);
  }, []);
  return { open, rejection, dismiss: () => reject(undefined), openCount };
}
