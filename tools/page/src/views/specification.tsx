import { thousands } from '@synod/tla';
import type { JSX } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import type { BundledContent } from '../bundled-files.js';
import { BallotDiagram, BallotLegend, ValueMark } from '../components/ballot-diagram.js';
import { ConditionLine, ErrorMessage, Panel, Progress, Stepper, ViewHeader } from '../components/common.js';
import { GroupedMenu } from '../components/grouped-menu.js';
import { DisabledSteps, NextSteps } from '../components/next-steps.js';
import { RunList, type RunRow } from '../components/run-list.js';
import { StateTables } from '../components/state-tables.js';
import { TextEditor } from '../components/text-editor.js';
import { ValenceGraph } from '../components/valence-graph.js';
import { VerdictMessage, Warnings } from '../components/verdict.js';
import { describeStep, messageSources } from '../describe/step.js';
import { maxValenceStates } from '../limits.js';
import { diagramExtent, toBallotState } from '../state/ballot-state.js';
import type {
  EnabledStep,
  FalseFormula,
  ModelSource,
  Problem,
  SpecificationViewState,
  Violation,
} from '../types.js';
import { CounterexamplePanels, ViolationReasons } from './counterexample.js';
import { type SpecificationExplorer, toPath, useSpecification } from './use-specification.js';

interface SpecificationProps {
  readonly bundled: BundledContent;
  readonly viewState: SpecificationViewState;
  /** Records the current path in the URL, without a re-render. */
  readonly onPathChange: (target: SpecificationViewState) => void;
  readonly setViewState: (viewState: SpecificationViewState) => void;
}

/** Steps through any specification: shows the path so far, the current state, and the enabled and disabled steps. */
export function SpecificationView(props: SpecificationProps): JSX.Element {
  const { viewState, onPathChange, setViewState } = props;
  const { source, says: caption, verdict = 'inconclusive' } = viewState;
  const explorer = useSpecification(viewState, onPathChange);
  const [isEditing, setEditing] = useState(false);
  const { run, position, problem, search, resultDisplay } = explorer;
  const { result } = search;
  const edit = (file: string, text: string): void => {
    const changed = file.endsWith('.cfg') ? { cfg: text } : { files: { ...source.files, [file]: text } };
    setViewState({ source: { ...source, ...changed }, path: toPath(run.slice(0, position + 1)) });
  };
  return (
    <>
      <SpecificationHeader
        {...props}
        {...{ explorer, isEditing }}
        toggleEditing={() => setEditing(!isEditing)}
      />
      {problem !== undefined && result?.summary.includes(problem.message) !== true && (
        <ErrorMessage problem={problem} />
      )}
      {explorer.activity !== undefined && !isEditing && <Progress>{explorer.activity}</Progress>}
      {search.progress !== undefined && <Progress>{search.progress}</Progress>}
      {result !== undefined && <VerdictMessage {...result} />}
      {result === undefined && caption !== undefined && (
        <VerdictMessage verdict={verdict} summary={caption} unchecked={[]} />
      )}
      <Warnings warnings={result?.warnings ?? explorer.openedModel?.warnings ?? []} />
      {result?.violation !== undefined && result.states.length === 0 && (
        <ViolationReasons violation={result.violation} />
      )}
      {isEditing && <Editors key={source.root} {...{ source, problem, edit }} />}
      {result !== undefined && resultDisplay === 'listed' ? (
        <CounterexamplePanels
          behaviour={result}
          violation={result.violation ?? { conditions: [], reasons: [] }}
          exploreFrom={explorer.replay}
        />
      ) : (
        run[position] !== undefined && <ExplorerView {...{ explorer }} state={run[position]} />
      )}
    </>
  );
}

/** The violation that the search found, while the end of its counterexample is shown. */
function shownViolation({
  search,
  resultDisplay,
  run,
  position,
}: SpecificationExplorer): Violation | undefined {
  const isShown = resultDisplay === 'listed' || (resultDisplay === 'replayed' && position === run.length - 1);
  return isShown ? search.result?.violation : undefined;
}

interface HeaderProps extends SpecificationProps {
  readonly explorer: SpecificationExplorer;
  readonly isEditing: boolean;
  readonly toggleEditing: () => void;
}

function SpecificationHeader({
  bundled,
  viewState,
  setViewState,
  explorer,
  isEditing,
  toggleEditing,
}: HeaderProps): JSX.Element {
  const { root } = viewState.source;
  const { title, description } = bundled.modelInfo(root);
  const { search, details } = explorer;
  const [invariant] = details.violated ?? [];
  const violation = shownViolation(explorer)?.headline ?? (invariant && `${invariant.label} is violated.`);
  const isSearching = search.progress !== undefined;
  return (
    <ViewHeader
      headline={violation ?? `${title}, step by step.`}
      isViolation={violation !== undefined}
      description={description}
    >
      <GroupedMenu
        label="All specifications"
        groups={bundled.modelGroups.map(({ group, models }) => ({
          group,
          entries: models.map((model) => ({ name: model.root, title: model.title })),
        }))}
        current={root}
        onSelect={(name) => setViewState({ source: bundled.source(name), path: [] })}
      />
      <button type="button" class="btn" aria-pressed={isEditing} onClick={toggleEditing}>
        Edit
      </button>
      <button
        type="button"
        class="btn"
        onClick={() => (isSearching ? search.stop() : search.start(viewState.source))}
      >
        {isSearching ? 'Stop search' : 'Find counterexample'}
      </button>
      <button type="button" class="btn" onClick={() => explorer.goTo(0)}>
        Reset
      </button>
    </ViewHeader>
  );
}

/** The path, the current state and the next steps. */
export function ExplorerView(props: { explorer: SpecificationExplorer; state: EnabledStep }): JSX.Element {
  const { explorer, state } = props;
  const { run, position, details, openedModel, goTo, takeStep } = explorer;
  const { violated = [], valences, decisions } = details;
  const violation = shownViolation(explorer);
  const isViolated = violated.length > 0 || violation !== undefined;
  const rows = useMemo(
    () =>
      toRows(run).map(
        (row, index): RunRow => (isViolated && index === position - 1 ? { ...row, marker: 'rejected' } : row),
      ),
    [run, position, isViolated],
  );
  const { values, ballots } = useMemo(() => diagramExtent(run.map((step) => step.state)), [run]);
  const ballotState = toBallotState(state.state, details.marks);
  // The valence of a state is the set of values that can still be decided from it.
  const valence = valences?.[0];
  const colours = values.length > 0 ? values : [...new Set(valences?.flat())].toSorted();
  return (
    <div class="three-columns">
      <Panel
        title="Behaviour"
        aside={<Stepper position={position} lastPosition={run.length - 1} goTo={goTo} />}
      >
        {rows.length === 0 && <p class="muted">No steps taken yet.</p>}
        <RunList {...{ rows, position, values, goTo }} />
      </Panel>
      <div class="current">
        <StateProblems {...{ state, violated, violation }} />
        {ballotState !== undefined && (
          <Panel title="Current state">
            <BallotDiagram {...{ ballotState, values, ballots }} />
            <BallotLegend hasChosen={ballotState.chosen !== undefined} />
          </Panel>
        )}
        <Panel title={ballotState === undefined ? 'Current state' : 'Variables'} aside={openedModel?.name}>
          <StateTables state={state.state} before={position > 0 ? run[position - 1]?.state : undefined} />
          {valence !== undefined && (
            <p class="valence">
              {valence.length === 0
                ? `No value can be decided from this state: ${decisions} stays empty.`
                : 'Can still be decided: '}
              {valence.map((value) => (
                <ValueMark key={value} value={value} values={colours} />
              ))}
            </p>
          )}
        </Panel>
        <ValencePanel {...{ explorer, colours }} />
      </div>
      <div class="next-column">
        <NextSteps values={colours} {...{ details, takeStep }} />
        {position === 0 && <InitialStates {...{ explorer }} />}
        <DisabledSteps state={state.state} details={details} />
      </div>
    </div>
  );
}

/** The valence graph, with a note on what it omits. */
function ValencePanel(props: { explorer: SpecificationExplorer; colours: readonly string[] }): JSX.Element {
  const { explorer, colours } = props;
  const { run, position, replay } = explorer;
  const { valenceLevels } = explorer.details;
  return (
    <>
      {valenceLevels?.levels.length === 0 && (
        <p class="muted small">
          The values that can still be decided are not shown: the model has more than{' '}
          {thousands(maxValenceStates)} states.
        </p>
      )}
      {valenceLevels !== undefined && valenceLevels.levels.length > 1 && (
        <Panel title="Values that can still be decided, up to three steps ahead">
          {valenceLevels.isPartial && (
            <p class="notice">Some states are omitted: a full column shows only the first that were found.</p>
          )}
          <ValenceGraph
            levels={valenceLevels.levels}
            values={colours}
            onSelect={({ labels }) => replay({ path: [...toPath(run.slice(0, position + 1)), ...labels] })}
          />
        </Panel>
      )}
    </>
  );
}

interface ProblemsProps {
  readonly state: EnabledStep;
  readonly violated: readonly FalseFormula[];
  readonly violation: Violation | undefined;
}

/** Explains what is wrong with the current state, or with the step to it. */
function StateProblems({ state: { label, excludedBy }, violated, violation }: ProblemsProps): JSX.Element {
  return (
    <>
      {violation !== undefined && violated.length === 0 && <ViolationReasons violation={violation} />}
      {excludedBy !== undefined && (
        <p class="notice">
          {excludedBy} excludes this {label === '' ? 'state' : 'step'}. A search checks it, but does not
          continue from here.
        </p>
      )}
      {violated.map(({ label: name, conditions }) => (
        <Panel key={name} title={`Violation of ${name}`}>
          {conditions.map((condition, index) => (
            <ConditionLine key={index} condition={condition} />
          ))}
        </Panel>
      ))}
    </>
  );
}

const maxInitialStates = 12;

/** Lists the other initial states. Each shows only the variables that differ from the current initial state. */
function InitialStates({
  explorer: { openedModel, run, replay },
}: {
  explorer: SpecificationExplorer;
}): JSX.Element | null {
  const { initial = [], initialCount = 0, hasMoreInitial = false } = openedModel ?? {};
  const current = run[0]?.state;
  if (initial.length < 2 || current === undefined) return null;
  const differences = ({ state }: EnabledStep): string =>
    Object.entries(state)
      .filter(([name, value]) => value !== current[name])
      .map(([name, value]) => `${name} = ${value}`)
      .join(', ');
  return (
    <Panel
      title="Other initial states"
      aside={`${hasMoreInitial ? 'more than ' : ''}${thousands(initialCount)} in total`}
    >
      <ul class="choices">
        {initial
          .filter(({ to }) => to !== run[0]?.to)
          .slice(0, maxInitialStates)
          .map((start) => (
            <li key={start.to}>
              <button type="button" onClick={() => replay({ path: [String(start.to)] })}>
                <code>{differences(start)}</code>
              </button>
            </li>
          ))}
      </ul>
      {initialCount > maxInitialStates + 1 && <p class="muted small">Only {maxInitialStates} are listed.</p>}
    </Panel>
  );
}

interface EditorsProps {
  readonly source: ModelSource;
  readonly problem: Problem | undefined;
  readonly edit: (file: string, text: string) => void;
}

function Editors({ source, problem, edit }: EditorsProps): JSX.Element {
  const { root, files, cfg } = source;
  // Offer the root module and the modules that it extends, except library modules.
  const extended =
    /EXTENDS\s+([\w\s,]+?)\n\s*\n/.exec(files[`${root}.tla`] ?? '')?.[1]?.split(/[\s,]+/) ?? [];
  const extendedFiles = extended.map((name) => `${name}.tla`).filter((file) => file in files);
  return (
    <div class="editors">
      {[...extendedFiles, `${root}.tla`, `${root}.cfg`].slice(0, 3).map((file) => (
        <TextEditor
          key={file}
          file={file}
          text={file.endsWith('.cfg') ? cfg : (files[file] ?? '')}
          problem={problem}
          onChange={(text) => edit(file, text)}
        />
      ))}
    </div>
  );
}

function toRows(run: readonly EnabledStep[]): readonly RunRow[] {
  const described = run
    .slice(1)
    .map(({ label, state, description }) => describeStep(label, state, description));
  const reads = messageSources(described);
  return described.map((step, index) => ({ ...step, number: index + 1, reads: reads[index] ?? [] }));
}
