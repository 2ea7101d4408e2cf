import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { readFiles } from '../components/files.js';
import { groupFiles, isSchedule, requireEvents } from '../opened-files.js';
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
      if (groupFiles(workspace.traces).mapping === undefined) requireEvents(traces);
      const showsTrace =
        traces.length > 0 || mapping !== undefined || (view === 'logs' && workspace.traces.length > 0);
      navigation.open(showsTrace ? 'logs' : 'specification', workspace);
    }
    reject(undefined);
    setOpenCount((count) => count + 1);
  };
  const openTexts = async (files: readonly OpenedFile[]): Promise<void> => {
    const worker = new WorkerClient();
    try {
      const { modules, cfgs } = groupFiles(files);
      if (modules.length + cfgs.length > 0) await worker.call('checkFiles', modules, cfgs);
      apply(files);
    } catch (error) {
      const cause = problemOf(error);
      reject({
        ...cause,
        message: `${cause.message} (${files.map(({ name }) => name).join(', ')}: not opened)`,
      });
    } finally {
      worker.stop();
    }
  };
  // Files are opened in the order in which they came.
  const queue = useRef(Promise.resolve());
  const open = (files: readonly File[]): void => {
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
