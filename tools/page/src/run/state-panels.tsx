import { thousands } from '@synod/tla/internal';
import type { JSX } from 'preact';
import { ValueMark } from '../components/ballot-diagram.js';
import { ConditionLine, Panel } from '../components/common.js';
import { ValenceGraph } from '../components/valence-graph.js';
import { maxValenceStates } from '../limits.js';
import type { EnabledStep, Violation } from '../types.js';
import type { StateDetails } from './use-model.js';

interface ProblemsProps {
  readonly step: EnabledStep | undefined;
  readonly details: StateDetails;
  readonly violation: Violation | undefined;
}

/** Explains what is wrong with the selected state, or with the run. */
export function StateProblems({ step, details: { violated = [] }, violation }: ProblemsProps): JSX.Element {
  const { reasons = [], conditions = [] } = violation ?? {};
  const formulas = violated.map(({ label, conditions: own }) => ({
    title: `Violation of ${label}`,
    conditions: own,
  }));
  const hasOwnReasons = reasons.length > 0 || (conditions.length > 0 && violated.length === 0);
  return (
    <>
      {step?.excludedBy !== undefined && (
        <p class="notice">
          {step.excludedBy} excludes this {step.label === '' ? 'state' : 'step'}. A search checks it, but does
          not continue from here.
        </p>
      )}
      {[...(hasOwnReasons ? [{ title: 'Why', conditions }] : []), ...formulas].map((formula, index) => (
        <Panel key={formula.title} title={formula.title}>
          {(index === 0 ? reasons : []).map((reason) => (
            <p class="error" key={reason}>
              {reason
                .split('`')
                .map((part, number) => (number % 2 === 0 ? part : <code key={number}>{part}</code>))}
            </p>
          ))}
          {formula.conditions.map((condition, number) => (
            <ConditionLine key={number} condition={condition} />
          ))}
        </Panel>
      ))}
    </>
  );
}

interface ValenceProps {
  readonly details: StateDetails;
  readonly colours: readonly string[];
  readonly takeSteps: (labels: readonly string[]) => void;
}

/** The valence of the state (the values that can still be decided from it), and that of its successors. */
export function ValencePanel({ details, colours, takeSteps }: ValenceProps): JSX.Element | null {
  const { valences: [valence] = [], decisions, valenceLevels } = details;
  if (valenceLevels?.levels.length === 0)
    return (
      <p class="muted small">
        The values that can still be decided are not shown: the model has more than{' '}
        {thousands(maxValenceStates)} states.
      </p>
    );
  return valence === undefined ? null : (
    <Panel title="Values that can still be decided" aside="up to three steps ahead">
      <p class="valence">
        {valence.length === 0
          ? `No value can be decided from this state: ${decisions} stays empty.`
          : 'Can still be decided: '}
        {valence.map((value) => (
          <ValueMark key={value} value={value} values={colours} />
        ))}
      </p>
      {valenceLevels?.isPartial === true && (
        <p class="notice">Some states are omitted: a full column shows only the first that were found.</p>
      )}
      {valenceLevels !== undefined && valenceLevels.levels.length > 1 && (
        <ValenceGraph
          levels={valenceLevels.levels}
          values={colours}
          onSelect={({ labels }) => takeSteps(labels)}
        />
      )}
    </Panel>
  );
}
