import type { ComponentChildren, JSX } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import { BallotDiagram, BallotLegend } from '../components/ballot-diagram.js';
import { ConditionLine, Panel, Stepper, ViewHeader } from '../components/common.js';
import { RunList, type RunRow } from '../components/run-list.js';
import { StateTables } from '../components/state-tables.js';
import { describeStep } from '../describe/step.js';
import { diagramExtent, toBallotState } from '../state/ballot-state.js';
import type { Path, SpecificationViewState, Violation } from '../types.js';

interface CounterexampleProps {
  readonly viewState: SpecificationViewState;
  readonly violation: Violation;
  readonly openSpecification: (viewState: SpecificationViewState) => void;
}

/**
 * Shows a counterexample that `synod explore` found. It uses the embedded states and does not compile the
 * specification, so it also works for specifications that the page cannot evaluate.
 */
export function CounterexampleView({
  viewState,
  violation,
  openSpecification,
}: CounterexampleProps): JSX.Element {
  const { source, states = [], says: checkerOutput } = viewState;
  return (
    <>
      <ViewHeader
        headline={violation.headline}
        isViolation
        description={counterexampleSummary(source.root, states.length, violation)}
      />
      <CounterexamplePanels
        behaviour={viewState}
        violation={violation}
        exploreFrom={(path) => openSpecification({ source, ...path })}
      >
        <details class="panel">
          <summary>Model checker output</summary>
          <pre>{checkerOutput}</pre>
        </details>
      </CounterexamplePanels>
    </>
  );
}

interface PanelsProps {
  readonly behaviour: Path;
  readonly violation: Omit<Violation, 'headline'>;
  readonly exploreFrom: (path: Path) => void;
  readonly children?: ComponentChildren;
}

/** Lists the states of a counterexample, and why it is one. */
export function CounterexamplePanels({
  behaviour,
  violation,
  exploreFrom,
  children,
}: PanelsProps): JSX.Element {
  const { path, states = [] } = behaviour;
  const { loop } = violation;
  const rows = useMemo(() => counterexampleRows(behaviour, loop), [behaviour]);
  const [position, goTo] = useState(rows.length);
  // The row that closes a loop leads back to an earlier state.
  const index = position > states.length ? (loop?.start ?? 0) : position - 1;
  const state = states[index];
  const ballotState = state && toBallotState(state);
  return (
    <div class="two-columns counterexample">
      <Panel
        title="Counterexample"
        aside={
          <Stepper
            position={position - 1}
            lastPosition={rows.length - 1}
            label={`state ${index + 1} of ${states.length}`}
            goTo={(next) => goTo(next + 1)}
          />
        }
      >
        <RunList {...{ rows, position, goTo }} values={[]} laneOrder={[]} loopStart={loop?.start} />
      </Panel>
      <div class="current">
        <ViolationReasons violation={violation} />
        {state !== undefined && (
          <Panel
            title={`State ${index + 1}`}
            aside={
              <button
                type="button"
                class="link"
                onClick={() => exploreFrom({ states, path: path.slice(0, index + 1) })}
              >
                Explore from here
              </button>
            }
          >
            {ballotState !== undefined && (
              <>
                <BallotDiagram ballotState={ballotState} {...diagramExtent(states)} />
                <BallotLegend hasChosen={false} />
              </>
            )}
            <StateTables state={state} before={states[position - 2]} />
          </Panel>
        )}
        {children}
      </div>
    </div>
  );
}

export function ViolationReasons({
  violation: { reasons, conditions },
}: {
  violation: Pick<Violation, 'reasons' | 'conditions'>;
}): JSX.Element | null {
  if (reasons.length + conditions.length === 0) return null;
  return (
    <Panel title="Why">
      {reasons.map((reason) => (
        <p class="error" key={reason}>
          {reason.split('`').map((part, index) => (index % 2 === 0 ? part : <code key={index}>{part}</code>))}
        </p>
      ))}
      {conditions.map((condition, index) => (
        <ConditionLine key={index} condition={condition} />
      ))}
    </Panel>
  );
}

function counterexampleSummary(root: string, length: number, { loop }: Violation): string {
  if (length === 0) return `The violation does not depend on any behaviour of ${root}.`;
  if (loop === undefined) return `${root} can reach state ${length} by these steps.`;
  if (loop.start === length - 1) return `${root} can stay in state ${length} forever.`;
  return `${root} can repeat states ${loop.start + 1} to ${length} forever.`;
}

/** One row per state, numbered from 1 as in the terminal, and one more for the step that closes a loop. */
function counterexampleRows({ path, states = [] }: Path, loop: Violation['loop']): readonly RunRow[] {
  const rows = states.map((state, index): RunRow => {
    const step = describeStep(index === 0 ? 'initial state' : path[index] || 'unnamed action', state);
    const isFailing = loop === undefined ? index === states.length - 1 : index > loop.start;
    return { ...step, number: index + 1, reads: [], ...(isFailing && { marker: 'rejected' }) };
  });
  if (loop === undefined) return rows;
  const { start, stuttering, action = 'unnamed action' } = loop;
  const label = stuttering ? 'stuttering forever' : `${action}, back to state ${start + 1}`;
  return [...rows, { label, description: label, number: start + 1, lane: '', marker: 'rejected', reads: [] }];
}
