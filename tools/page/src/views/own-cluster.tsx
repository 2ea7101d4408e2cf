import type { ClusterMove, ClusterRun, Files } from '@synod/course/internal';
import type { ComponentChildren, JSX } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import { ErrorMessage, Panel, Progress, ViewHeader } from '../components/common.js';
import { saveFile } from '../components/files.js';
import { laneOrder, PaxosClusterDiagram } from '../components/paxos-cluster.js';
import { Player } from '../components/player.js';
import { RunList } from '../components/run-list.js';
import { storedAnswers } from '../learn/progress.js';
import type { ClusterRoute } from '../simulation/cluster-route.js';
import { ownCluster, ownRows, ownSimulation } from '../simulation/own-cluster.js';
import { useOwnRun } from '../simulation/use-own-run.js';

interface OwnClusterProps {
  /** Its token is the seed of one of the grader's runs, or has the learner's own moves. */
  readonly run: ClusterRoute;
  /** The answers that `synod learn` has embedded, by the names of their exercises. They replace those that the browser has stored. */
  readonly answers: Files | undefined;
  /** The choice between the clusters. */
  readonly tabs: JSX.Element;
}

/** Lets the learner watch and step the cluster of exercise 8.6, which runs their own code in a worker. */
export function OwnClusterView({ run: route, answers, tabs }: OwnClusterProps): JSX.Element {
  const { token, goTo } = route;
  const code = answers ?? storedAnswers();
  const { run, position, problem, isRunning, applyMove, start, stop } = useOwnRun(route, code);
  const { steps = [], failure, trace = '' } = run ?? {};
  const rows = useMemo(() => (run ? ownRows(run) : []), [run]);
  // The diagram knows which nodes are isolated.
  const [resets, setResets] = useState(0);
  const reset = (): void => {
    start(0);
    setResets(resets + 1);
  };
  const isWritten = Object.hasOwn(code, 'cluster');
  const hasEnded = isWritten && failure !== undefined && position === steps.length;
  return (
    <>
      <Verdict run={run} isWritten={isWritten}>
        {tabs}
        <button type="button" class="btn" onClick={() => start((Number(token) || 0) + 1)}>
          Random run
        </button>
        <button type="button" class="btn" disabled={Number(token) === 0} onClick={reset}>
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
          {isRunning && (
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
              {hasEnded && steps.length > 0 && (
                <p class="muted">The run ends here. Select an earlier step to try another move.</p>
              )}
              <fieldset class="plain" disabled={hasEnded || !isWritten}>
                <PaxosClusterDiagram
                  key={resets}
                  cluster={ownCluster}
                  simulation={ownSimulation(run, position)}
                  applyMove={(move) => applyMove(move as ClusterMove)}
                />
              </fieldset>
            </Panel>
          )}
        </div>
      </div>
    </>
  );
}

function Verdict(props: {
  run: ClusterRun | undefined;
  isWritten: boolean;
  children: ComponentChildren;
}): JSX.Element {
  const { run, isWritten, children } = props;
  const { steps = [] } = run ?? {};
  const failure = isWritten ? run?.failure : undefined;
  const [headline, ...details] = failure?.split('\n') ?? [];
  const verdict =
    steps.length === 0
      ? 'Your cluster has taken no step yet.'
      : 'The Paxos kit accepts this run of your cluster.';
  return (
    <ViewHeader
      headline={
        isWritten ? (headline ?? (run ? verdict : 'Your cluster')) : 'You have not written your cluster yet.'
      }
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
