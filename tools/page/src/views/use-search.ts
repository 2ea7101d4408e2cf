import { thousands } from '@synod/tla';
import { useEffect, useRef, useState } from 'preact/hooks';
import { maxSearchStates } from '../limits.js';
import type { ModelSource, SearchResult } from '../types.js';
import { problemOf, WorkerClient } from '../worker/client.js';

/** The state and controls of the search for a counterexample. */
export interface Search {
  /** Describes the running search. Undefined if none is running. */
  readonly progress: string | undefined;
  readonly result: SearchResult | undefined;
  readonly start: (source: ModelSource) => void;
  /** Ends the running search with an inconclusive result. */
  readonly stop: () => void;
  /** Ends any search, and discards its result. */
  readonly clear: () => void;
}

const inconclusive = (reason: string): SearchResult => ({
  verdict: 'inconclusive',
  summary: `Inconclusive: ${reason}`,
  unchecked: [],
  warnings: [],
  path: [],
  states: [],
});

/** Searches in a worker of its own, so that the user can keep stepping, and can stop even a single long evaluation. */
export function useSearch(): Search {
  const [{ states, result }, setStatus] = useState<{ states?: number; result?: SearchResult }>({});
  const worker = useRef(new WorkerClient((progress) => setStatus({ states: progress })));
  useEffect(() => () => worker.current.stop(), []);
  const end = (outcome?: SearchResult): void => {
    // This also frees the memory of a finished search.
    worker.current.stop();
    setStatus(outcome === undefined ? {} : { result: outcome });
  };
  return {
    progress:
      states === undefined
        ? undefined
        : `Searching for a counterexample: ${thousands(states)} states, of at most ${thousands(maxSearchStates)}…`,
    result,
    start(source) {
      worker.current.stop();
      setStatus({ states: 0 });
      worker.current.call('findCounterexample', source).then(end, (error: unknown) => {
        const { file, line, message } = problemOf(error);
        end(inconclusive(file === undefined ? message : `${file}:${line ?? 1}: ${message}`));
      });
    },
    stop: () =>
      end(
        inconclusive(
          `the search was stopped after ${thousands(states ?? 0)} states, so nothing was decided.`,
        ),
      ),
    clear: () => end(),
  };
}
