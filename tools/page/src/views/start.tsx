import type { JSX } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import { BallotDiagram, BallotLegend } from '../components/ballot-diagram.js';
import { ConditionLine, Stepper } from '../components/common.js';
import { explainDivergence, falseConjuncts, stateAfter, traceRows } from '../describe/trace.js';
import { diagramExtent, toBallotState } from '../state/ballot-state.js';
import type { ValidatedTrace } from '../types.js';

const entryPoints = [
  ['stories', 'I am new to Paxos', 'Take three short lessons'],
  ['learn', 'I want to learn TLA+', 'Take the course'],
  ['logs', 'My CI job failed', 'Debug a diverging trace'],
  ['cluster', 'I want to break something', 'Inject faults into a cluster'],
  ['specification', 'I read specifications', 'Step through Paxos'],
  ['refinement', 'I wonder why Paxos works', 'Follow a refinement'],
  ['code', 'I read code', 'Compare TLA+ with TypeScript'],
] as const;

/** Without a model, these links would show whichever is open. */
const paxosRoutes: { readonly [view: string]: string } = {
  specification: 'specification/MCPaxosTiny',
  refinement: 'refinement/MCPaxosTiny',
  code: 'refinement/MCPaxosTiny',
};

/** The start screen: steps through one example bug, and links to the other views. */
export function StartView({
  result,
  isPaxosOpen,
}: {
  result: ValidatedTrace;
  isPaxosOpen: boolean;
}): JSX.Element {
  const { report, allowed: matchedSteps } = result;
  const conditions = falseConjuncts(report);
  const { divergence } = report;
  const [position, setPosition] = useState(matchedSteps + 1);
  const { explanation, rows, values, ballots } = useMemo(() => {
    const last = stateAfter(result, matchedSteps) ?? {};
    const explained = divergence && explainDivergence(divergence, toBallotState(last));
    return { explanation: explained, rows: traceRows(result, explained), ...diagramExtent([last]) };
  }, [result]);
  const isAtDivergence = position > matchedSteps;
  const state = stateAfter(result, Math.min(position, matchedSteps));
  const ballotState = state && toBallotState(state, result.steps.find((step) => step.state === state)?.marks);
  const [condition] = conditions;
  return (
    <div class="start">
      <div>
        <h1>Explore the specification, the code and its traces.</h1>
        <p class="lead">
          Paxos lets several machines agree on one value despite crashes and message loss. This page shows
          how: which steps are allowed, which are not and why, and which line of code enforces each rule.
        </p>
        <nav aria-label="Getting started">
          {entryPoints.map(([view, audience, goal]) => (
            <a key={view} href={`#${(!isPaxosOpen && paxosRoutes[view]) || view}`}>
              <span>{audience}</span>
              <b>{goal}</b>
            </a>
          ))}
        </nav>
      </div>
      <figure>
        <figcaption>
          <p class={isAtDivergence ? 'violation' : ''}>
            {isAtDivergence
              ? explanation?.text
              : position === 0
                ? 'Three acceptors vote in numbered rounds called ballots.'
                : `${rows[position - 1]?.description}.`}
          </p>
          <Stepper position={position} lastPosition={matchedSteps + 1} goTo={setPosition} />
        </figcaption>
        {ballotState !== undefined && (
          <BallotDiagram
            ballotState={ballotState}
            values={values}
            ballots={ballots}
            illegalVote={isAtDivergence ? explanation?.illegalVote : undefined}
          />
        )}
        <BallotLegend />
        {condition !== undefined && (
          <div class={isAtDivergence ? '' : 'invisible'}>
            <ConditionLine condition={condition} />
          </div>
        )}
      </figure>
      <p class="muted small">
        This page is a single file. It works offline, and the files that you open stay on your machine.
      </p>
    </div>
  );
}
