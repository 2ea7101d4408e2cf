import type { ClusterMove, ClusterRun, Files } from '@synod/course/internal';
import type { ComponentChildren, JSX } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import { ErrorMessage, Panel, Progress, ViewHeader } from '../components/common.js';
import { saveFile } from '../components/files.js';
import { laneOrder, PaxosClusterDiagram } from '../components/paxos-cluster.js';
import { Player } from '../components/player.js';
import { RunList } from '../components/run-list.js';
import { storedAnswers } from '../learn/progress.js';
import { ownCluster, ownRows, ownSimulation } from '../simulation/own-cluster.js';
import { useLatest } from '../worker/use-latest.js';

interface OwnClusterProps {
  /** The seed of one of the grader's runs, or 0 for a run that the learner steps by hand. */
  readonly seed: number;
  readonly setSeed: (seed: number) => void;
  /** The answers that `synod learn` has embedded, by the names of their exercises. They replace those that the browser has stored. */
  readonly answers: Files | undefined;
  /** The choice between the clusters. */
  readonly children: ComponentChildren;
}

/** Lets the learner watch and step the cluster of exercise 8.6, which runs their own code in a worker. */
export function OwnClusterView({ seed, setSeed, answers, children }: OwnClusterProps): JSX.Element {
  const [request, setRequest] = useState<number | readonly ClusterMove[]>(seed > 0 ? seed : []);
  const [at, goTo] = useState<number>();
  const {
    input,
    result: run,
    problem,
    stop,
  } = useLatest(request, (worker, moves) => worker.call('runCluster', answers ?? storedAnswers(), moves));
  const { steps = [], failure, trace = '' } = run ?? {};
  const rows = useMemo(() => (run ? ownRows(run) : []), [run]);
  const isToWatch = typeof input === 'number' && failure === undefined;
  const position = Math.min(at ?? (isToWatch ? 0 : steps.length), steps.length);
  const shown = steps.slice(0, position).map(({ move }) => move);
  const applyMove = (move: ClusterMove): void => {
    // A second click may come before the result of the first.
    setRequest((pending) => [...(pending === input || typeof pending === 'number' ? shown : pending), move]);
    goTo(undefined);
  };
  return (
    <>
      <Verdict run={run}>
        {children}
        <button type="button" class="btn" onClick={() => setSeed(seed + 1)}>
          Random run
        </button>
        <button type="button" class="btn" disabled={steps.length === 0} onClick={() => setRequest([])}>
          Reset
        </button>
        <button
          type="button"
          class="btn"
          disabled={steps.length === 0}
          onClick={() => saveFile('run.ndjson', trace)}
        >
          Save trace
        </button>
      </Verdict>
      {problem !== undefined && <ErrorMessage problem={problem} />}
      <div class="two-columns">
        <Panel title="Steps">
          <Player {...{ position, goTo }} lastPosition={steps.length} />
          <RunList {...{ rows, position, goTo }} laneOrder={laneOrder(ownCluster)} values={['A', 'B']} />
          {input !== request && (
            <Progress>
              Running your code.{' '}
              <button type="button" class="link" onClick={stop}>
                Stop
              </button>
            </Progress>
          )}
        </Panel>
        <div class="current">
          {run !== undefined && (
            <Panel title="Current state">
              <PaxosClusterDiagram
                cluster={ownCluster}
                simulation={ownSimulation(run, position)}
                applyMove={(move) => applyMove(move as ClusterMove)}
              />
            </Panel>
          )}
        </div>
      </div>
    </>
  );
}

function Verdict({
  run,
  children,
}: {
  run: ClusterRun | undefined;
  children: ComponentChildren;
}): JSX.Element {
  const { steps = [], failure } = run ?? {};
  const [headline, ...details] = failure?.split('\n') ?? [];
  const verdict =
    steps.length === 0
      ? 'Your cluster has taken no step yet.'
      : 'The Paxos kit accepts this run of your cluster.';
  return (
    <ViewHeader
      headline={headline ?? (run ? verdict : 'Your cluster')}
      isViolation={failure !== undefined}
      description={
        <>
          {details.join(' ')} The nodes run your answers to 8.2, 8.3, 8.5 and{' '}
          <a href="#learn/8-system/cluster">8.6</a>. Click a message or a control to take over the run.
        </>
      }
    >
      {children}
    </ViewHeader>
  );
}
