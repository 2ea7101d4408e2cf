import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import { paxosKitRoot } from '../bundled-files.js';
import { BallotDiagram, BallotLegend } from '../components/ballot-diagram.js';
import { ErrorMessage, Panel, ViewHeader } from '../components/common.js';
import { Player } from '../components/player.js';
import { RunList } from '../components/run-list.js';
import { StateTables } from '../components/state-tables.js';
import { ActionPanel, bundledDefinition } from '../run/action-panel.js';
import { explanationNotes, expressionNotes, levelTitle, runRows, stepDescription } from '../run/describe.js';
import { ExpressionsPanel } from '../run/expressions.js';
import { GuardsPanel } from '../run/guards.js';
import { ModelMenu, RunHeader, RunNotices } from '../run/header.js';
import { LevelState, LevelStep } from '../run/levels.js';
import { DisabledSteps, InitialStates, NextSteps } from '../run/next-steps.js';
import { SourcePanel } from '../run/source-panel.js';
import { StateProblems, ValencePanel } from '../run/state-panels.js';
import { type Scene, type SceneProps, useScene } from '../run/use-scene.js';
import { toBallotState } from '../state/ballot-state.js';
import type { EnabledStep } from '../types.js';
import { FileNotices } from '../workspace/file-notices.js';
import { changedFiles, hasRootModule } from '../workspace/workspace.js';

/** Shows one run: for the selected step, its English, its TLA+, its TypeScript and its steps at the levels above. */
export function SpecificationView(props: SceneProps): JSX.Element {
  const { source, entry } = props.navigation.workspace;
  const isKit = source.root === paxosKitRoot;
  // A counterexample can be shown without its specification.
  const hasRun = props.library.entries[entry ?? -1]?.checked !== undefined;
  if (hasRun || (hasRootModule(source) && !isKit))
    return <RunView key={`${entry} ${source.root}`} {...props} />;
  const [headline, advice] = isKit
    ? ['A run of the Paxos kit has no states to step through.', 'Its rules are checked one slot at a time.']
    : [
        'This page has no model for the trace.',
        'To step through it, open the trace with its .tla and cfg files.',
      ];
  return (
    <ViewHeader
      headline={headline}
      description={
        <>
          {advice} <a href={props.navigation.linkTo('logs')}>Show the trace</a>
        </>
      }
    >
      <ModelMenu {...props} />
    </ViewHeader>
  );
}

function RunView(props: SceneProps): JSX.Element {
  const scene = useScene(props);
  const { library, workspace, model, run, details, violation, checked, problem, change } = scene;
  const { source } = workspace;
  const step = run.steps[run.index];
  const own = changedFiles(source, library.bundled.source(source.root)).map(({ name }) => name);
  const isAtViolation = violation?.loop !== undefined || run.index >= run.steps.length - 1;
  const problems = (
    <StateProblems
      step={scene.explanations[run.index]?.computed ?? step}
      details={details}
      violation={isAtViolation ? violation : undefined}
    />
  );
  return (
    <div class="run-view">
      <RunHeader scene={scene} />
      <FileNotices {...{ library, workspace }} />
      <RunNotices scene={scene} />
      <div class={step ? 'run-columns' : ''}>
        {step && <RunColumn {...{ scene, step }} />}
        <div class="step-column">
          {step ? <SelectedStep {...{ scene, step }}>{problems}</SelectedStep> : problems}
          {step && <StateDetails {...{ scene, step }} />}
          {checked?.violation !== undefined && checked.says !== undefined && (
            <details class="panel">
              <summary>Model checker output</summary>
              <pre>{checked.says}</pre>
            </details>
          )}
          <SourcePanel
            {...{ source, problem }}
            files={model ? [`${model.module}.tla`, ...model.files] : own}
            onChange={(edited) => change({ source: edited })}
          />
        </div>
      </div>
    </div>
  );
}

interface StepProps {
  readonly scene: Scene;
  readonly step: EnabledStep;
}

/** The run so far, and the ways to continue it. */
function RunColumn({ scene, step }: StepProps): JSX.Element {
  const { model, run, violation, details, explanations, expressionValues, workspace, navigation } = scene;
  const { steps, index, goTo, takeStep } = run;
  const loopStart = violation?.loop?.start;
  const plain = useMemo(() => runRows(steps, violation), [steps, violation]);
  const rows = useMemo(
    () =>
      plain.map((row, number) => {
        const explanation = explanations[number];
        const values = expressionNotes(workspace.expressions, expressionValues.result ?? [], number);
        const description = row.description === row.label ? explanation?.computed?.description : undefined;
        return {
          ...row,
          description: description ?? row.description,
          notes: [...(model && explanation ? explanationNotes(model, explanation) : []), ...values],
        };
      }),
    [plain, explanations, expressionValues],
  );
  const start = ({ to }: EnabledStep): void =>
    navigation.update({ path: [String(to)], states: undefined, from: undefined, at: undefined, find: false });
  return (
    <div class="run-column">
      <Panel title="Run">
        <Player
          position={index}
          lastPosition={steps.length - 1}
          label={`state ${index + 1} of ${steps.length}`}
          goTo={goTo}
        />
        <RunList
          {...{ rows, loopStart }}
          values={scene.values}
          laneOrder={loopStart === undefined ? undefined : []}
          position={index + 1}
          goTo={(position) => goTo(position > steps.length ? (loopStart ?? 0) : position - 1)}
        />
      </Panel>
      {model !== undefined && (
        <>
          <NextSteps values={coloursOf(scene)} {...{ details, takeStep }} />
          {index === 0 && <InitialStates {...{ model, start }} current={step.state} />}
          <GuardsPanel switches={scene.switches} />
          <DisabledSteps state={step.state} details={details} />
        </>
      )}
    </div>
  );
}

const coloursOf = ({ values, details }: Scene): readonly string[] =>
  values.length > 0 ? values : [...new Set(details.valences?.flat())].toSorted();

/** The step in English, as a diagram, at each level above, and in the source. */
function SelectedStep({ scene, step, children }: StepProps & { children: JSX.Element }): JSX.Element {
  const {
    library: { bundled },
    model,
    run,
    details,
    workspace,
    values,
    ballots,
    switches,
  } = scene;
  const explanation = scene.explanations[run.index];
  const { description, label } = stepDescription(step, run.index, explanation);
  const ballotState = toBallotState(step.state, details.marks);
  const linked = bundled.actions.find(({ name }) => name === workspace.action);
  const {
    definitions = [],
    parts = [],
    bypassed = [],
  } = linked ? { definitions: [bundledDefinition(linked)] } : (explanation ?? {});
  const hasLevels = model !== undefined && model.levels.length > 0 && explanation?.images.length !== 0;
  return (
    <section class="selected-step" aria-label="Selected step">
      <h2>
        {description} {label !== description && <code>{label}</code>}
      </h2>
      <div class="step-summary">
        {ballotState === undefined ? (
          <StateTables state={step.state} before={run.steps[run.index - 1]?.state} />
        ) : (
          <div>
            <BallotDiagram {...{ ballotState, values, ballots }} />
            <BallotLegend hasChosen={ballotState.chosen !== undefined} />
          </div>
        )}
        {hasLevels && (
          <div class="levels">
            {model.levels.map((level, index) => (
              <LevelStep
                key={index}
                level={level}
                title={levelTitle(level, model)}
                image={explanation?.images[index]}
              />
            ))}
          </div>
        )}
      </div>
      {children}
      {explanation?.problem !== undefined && <ErrorMessage problem={explanation.problem} />}
      {linked !== undefined && (
        <p class="notice">{linked.summary ?? linked.name}. Select a step to see its action, with values.</p>
      )}
      {step.isObserved === true && run.index > 0 && explanation?.definitions.length === 0 && (
        <p class="notice">
          No single action leads here: the trace has hidden or repeated steps, or the specification has been
          edited since.
        </p>
      )}
      {definitions.map((definition, index) => (
        <ActionPanel
          key={linked?.name ?? index}
          {...{ bundled, definition, parts, bypassed }}
          switches={linked ? { ...switches, guards: [] } : switches}
          line={linked && (workspace.line ?? 0)}
        />
      ))}
    </section>
  );
}

/** The selected state: its variables, the user's expressions, and what each level above sees. */
function StateDetails({ scene, step }: StepProps): JSX.Element {
  const {
    library: { bundled },
    model,
    run,
    details,
    workspace,
    explanations,
    navigation,
  } = scene;
  const { index } = run;
  return (
    <>
      <div class="state-details">
        {toBallotState(step.state) !== undefined && (
          <Panel title="Variables" aside={model?.module}>
            <StateTables state={step.state} before={run.steps[index - 1]?.state} />
          </Panel>
        )}
        <ExpressionsPanel
          {...{ index }}
          expressions={workspace.expressions}
          results={scene.expressionValues}
          onChange={(expressions) => navigation.update({ expressions })}
        />
        {model?.levels.map((level, number) => (
          <LevelState
            key={number}
            level={level}
            title={levelTitle(level, model)}
            image={explanations[index]?.images[number]}
            before={explanations[index - 1]?.images[number]}
            transcriptionOf={(module, name) => bundled.transcription(workspace.source, module, name)}
          />
        ))}
      </div>
      {model !== undefined && model.files.length > 1 && model.omissions.length > 0 && (
        <p class="muted small">Not shown as a refinement: {model.omissions.join(' ')}</p>
      )}
      <ValencePanel
        details={details}
        colours={coloursOf(scene)}
        takeSteps={(path) => run.branch(index, { path })}
      />
    </>
  );
}
