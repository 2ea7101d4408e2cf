import type { JSX } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { BundledContent } from '../bundled-files.js';
import { ErrorMessage, Panel, Progress, Stepper, ViewHeader } from '../components/common.js';
import { GroupedMenu } from '../components/grouped-menu.js';
import { StateTables } from '../components/state-tables.js';
import { VerdictMessage } from '../components/verdict.js';
import { GuardSwitches, StepChoices } from '../refinement/controls.js';
import { firstFailure, levelTitle, runSummary } from '../refinement/describe.js';
import { LevelColumn } from '../refinement/level-column.js';
import {
  exampleRun,
  formatRefinementRoute,
  parseRefinementRoute,
  type RefinementRoute,
} from '../refinement/route.js';
import { Timeline } from '../refinement/timeline.js';
import type { RefinementInfo } from '../refinement/types.js';
import { useImages, useRefinements } from '../refinement/use-refinement.js';
import { weakenedModel } from '../refinement/weaken.js';
import type { ModelSource, SpecificationViewState } from '../types.js';
import type { WorkerClient } from '../worker/client.js';
import { type SpecificationExplorer, toPath, useSpecification } from './use-specification.js';

interface RefinementProps {
  readonly bundled: BundledContent;
  /** The model of the specification view, which may be the user's own or an edited one. */
  readonly opened: ModelSource;
  readonly route: readonly string[];
  /** Records a route in the URL, without a re-render. */
  readonly onRouteChange: (route: readonly string[]) => void;
}

/** Shows one run at each level of a chain of refinements. It must be remounted for a new route. */
export function RefinementView({ bundled, opened, route, onRouteChange }: RefinementProps): JSX.Element {
  const start = parseRefinementRoute(route, opened.root);
  const { root } = start;
  const source = root === opened.root ? opened : bundled.source(root);
  const { worker, info, problem } = useRefinements(source);
  if (info !== undefined && info.levels.length > 0)
    return <RefinementRun {...{ bundled, source, start, worker, info, onRouteChange }} />;
  const isMissing = source.files[`${root}.tla`] === undefined;
  return (
    <>
      <ViewHeader
        headline={
          info === undefined ? 'Refinement' : `${root} names no refinement that this view can follow.`
        }
      >
        <ModelMenu {...{ bundled, root }} />
      </ViewHeader>
      {problem !== undefined && (
        <ErrorMessage
          problem={isMissing ? { message: `${root} is not bundled. Open its files.` } : problem}
        />
      )}
      {info === undefined && problem === undefined && <Progress>Compiling {root}…</Progress>}
      {info !== undefined && (
        <p class="notice">
          Nothing was checked. The cfg file needs a PROPERTY such as <code>Refines == A!Spec</code>, where{' '}
          <code>A == INSTANCE Abstract WITH …</code>
          {info.omissions.map((omission) => (
            <small key={omission}>{omission}</small>
          ))}
        </p>
      )}
      {info !== undefined && (
        <p>
          For an example, see how <a href="#refinement/MCVoting">Voting refines Consensus</a>.
        </p>
      )}
    </>
  );
}

const openModel = (root: string): void => location.assign(`#refinement/${root}`);

function ModelMenu({ bundled, root }: { bundled: BundledContent; root: string }): JSX.Element {
  const groups = bundled.modelGroups.slice(0, 1).map(({ group, models }) => ({
    group,
    // Consensus is the top of every chain, and refines nothing.
    entries: models
      .filter((model) => model.root !== 'MCConsensus')
      .map((model) => ({ name: model.root, title: model.title })),
  }));
  return <GroupedMenu label="All specifications" current={root} groups={groups} onSelect={openModel} />;
}

interface RunProps extends Pick<RefinementProps, 'bundled' | 'onRouteChange'> {
  readonly source: ModelSource;
  readonly start: RefinementRoute;
  readonly worker: WorkerClient;
  readonly info: RefinementInfo;
}

/** Steps through the model without the guards that are switched off, and keeps the URL up to date. */
function useWeakenedRun({ source, start, info, onRouteChange }: RunProps): {
  readonly explorer: SpecificationExplorer;
  readonly weakened: ModelSource;
  readonly removed: readonly string[];
  readonly toggle: (id: string) => void;
} {
  const [removed, setRemoved] = useState(
    start.removed.filter((id) => info.guards.some((guard) => guard.id === id)),
  );
  const [viewState, setViewState] = useState<SpecificationViewState>(() => ({
    source: weakenedModel(source, info, removed),
    path: start.path.length > 0 ? start.path : exampleRun(source.root),
  }));
  const explorer = useSpecification(viewState, () => {}, { stepsOnly: true });
  const { run, position, goTo } = explorer;
  const startPosition = useRef(start.position);
  useLayoutEffect(() => {
    if (run.length === 0) return;
    if (startPosition.current !== undefined) goTo(Math.min(startPosition.current, run.length - 1));
    startPosition.current = undefined;
    onRouteChange(formatRefinementRoute({ root: source.root, removed, position, path: toPath(run) }));
  }, [run, position, removed]);
  const toggle = (id: string): void => {
    const next = removed.includes(id) ? removed.filter((other) => other !== id) : [...removed, id];
    setRemoved(next);
    // The states identify the steps, because removing a guard renumbers steps that share a label.
    setViewState({
      source: weakenedModel(source, info, next),
      path: toPath(run),
      states: run.map(({ state }) => state),
    });
  };
  return { explorer, weakened: viewState.source, removed, toggle };
}

function RefinementRun(props: RunProps): JSX.Element {
  const { bundled, source, worker, info } = props;
  const { explorer, weakened, removed, toggle } = useWeakenedRun(props);
  const { run, position, goTo, search, problem, activity } = explorer;
  const images = useImages(worker, info, run);
  const failure = firstFailure(info, images);
  const isSearching = search.progress !== undefined;
  const step = run[position];
  return (
    <div class="refinement">
      <ViewHeader
        headline={failure?.text ?? runSummary(info, images)}
        isViolation={failure?.isViolation === true}
      >
        <ModelMenu bundled={bundled} root={source.root} />
        <button
          type="button"
          class="btn"
          onClick={() => (isSearching ? search.stop() : search.start(weakened))}
        >
          {isSearching ? 'Stop search' : 'Find a violation'}
        </button>
        <button type="button" class="btn" onClick={() => goTo(0)}>
          Rewind
        </button>
      </ViewHeader>
      {problem !== undefined && <ErrorMessage problem={problem} />}
      {(activity ?? search.progress) !== undefined && <Progress>{activity ?? search.progress}</Progress>}
      <Notices {...{ explorer, info }} />
      {step !== undefined && (
        <>
          <Panel
            title="Run"
            aside={<Stepper position={position} lastPosition={run.length - 1} goTo={goTo} />}
          >
            <Timeline {...{ info, run, images, position, goTo }} />
            <StepChoices explorer={explorer} />
          </Panel>
          <div class="levels">
            <Panel title={info.module} aside={source.root}>
              <p class="taken step">{position === 0 ? 'initial state' : step.label}</p>
              <GuardSwitches guards={info.guards} {...{ removed, toggle }} />
              <StateTables state={step.state} before={run[position - 1]?.state} />
            </Panel>
            {info.levels.map((level, index) => (
              <LevelColumn
                key={index}
                level={level}
                title={levelTitle(level, info)}
                image={images[position]?.[index]}
                before={images[position - 1]?.[index]}
                transcriptionOf={(module, name) => bundled.transcription(source, module, name)}
              />
            ))}
          </div>
        </>
      )}
    </div>
  );
}

/** The result of the search, and what the view leaves out. */
function Notices({ explorer, info }: { explorer: SpecificationExplorer; info: RefinementInfo }): JSX.Element {
  const { result } = explorer.search;
  const unsearched = info.levels.filter(({ properties }) => properties.length === 0);
  const titles = unsearched.map((level) => levelTitle(level, info)).join(', ');
  const remarks = [
    result?.verdict === 'passed' && 'This search does not check invariants, deadlock or other properties.',
    explorer.resultDisplay === 'listed' && 'Its run cannot be shown here; use the Specification view.',
    result?.verdict === 'passed' && titles !== '' && `Not searched, because no PROPERTY names it: ${titles}.`,
  ].filter((remark) => remark !== false);
  return (
    <>
      {result !== undefined && (
        <VerdictMessage {...result} summary={[result.summary, ...remarks].join(' ')} />
      )}
      {info.omissions.length > 0 && (
        <p class="notice">
          Not shown in this view:
          {info.omissions.map((omission) => (
            <small key={omission}>{omission}</small>
          ))}
        </p>
      )}
    </>
  );
}
