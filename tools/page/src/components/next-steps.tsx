import type { JSX } from 'preact';
import { describeStep, explainDisabledStep } from '../describe/step.js';
import type { EnabledStep, StateText } from '../types.js';
import type { StateDetails } from '../views/use-specification.js';
import { ValueMark } from './board.js';
import { ConditionLine, Panel, Progress } from './common.js';

interface NextProps {
  readonly at: EnabledStep;
  readonly details: StateDetails;
  readonly values: readonly string[];
  readonly take: (step: EnabledStep) => void;
}

/** Lists the enabled steps. For a step that narrows the valence, shows the values that remain. */
export function NextSteps({ at, details, values, take }: NextProps): JSX.Element {
  const { next, decidable } = details;
  const changing = next?.filter(({ to }) => to !== at.to) ?? [];
  const stutteringCount = (next?.length ?? 0) - changing.length;
  const valence = decidable?.[0] ?? [];
  return (
    <Panel title="Enabled steps">
      <ul class="choices">
        {changing.map((step) => {
          const valenceAfter = decidable?.[(next?.indexOf(step) ?? 0) + 1];
          return (
            <li key={`${step.label} ${step.to}`}>
              <StepButton
                {...{ step, take, values }}
                remaining={
                  valenceAfter !== undefined && valenceAfter.length < valence.length
                    ? valenceAfter
                    : undefined
                }
              />
            </li>
          );
        })}
      </ul>
      {next !== undefined && changing.length === 0 && <p class="quiet">No enabled step changes the state.</p>}
      {stutteringCount > 0 && (
        <p class="quiet small">
          {stutteringCount} stuttering {stutteringCount === 1 ? 'step' : 'steps'} not shown.
        </p>
      )}
    </Panel>
  );
}

interface StepProps {
  readonly step: EnabledStep;
  readonly take: (step: EnabledStep) => void;
  /** The values that can still be decided after this step, if there are fewer than before. */
  readonly remaining: readonly string[] | undefined;
  readonly values: readonly string[];
}

function StepButton({ step, take, remaining, values }: StepProps): JSX.Element {
  const { description, label } = describeStep(step.label, step.state, step.description);
  return (
    <button type="button" onClick={() => take(step)}>
      <span>{description}</span>
      {remaining !== undefined && (
        <span class="leaves">
          {remaining.length === 0 ? 'no value' : 'only'}
          {remaining.map((value) => (
            <ValueMark key={value} value={value} values={values} />
          ))}
        </span>
      )}
      {label !== description && <code>{label}</code>}
    </button>
  );
}

/** Lists the steps that are disabled in this state. Each expands to show its false conjuncts. */
export function DisabledSteps({ state, details }: { state: StateText; details: StateDetails }): JSX.Element {
  return (
    <Panel title="Disabled steps">
      <div class="refusals">
        {details.disabled === undefined && <Progress>Evaluating guards…</Progress>}
        {details.disabled?.map(({ label, description, conditions }) => {
          const paxosReason = explainDisabledStep(label, state);
          const reason = paxosReason ?? (description === undefined ? undefined : `Disabled: ${description}`);
          return (
            <details key={label}>
              <summary>
                <span>
                  {reason ?? label}
                  {paxosReason === undefined && conditions[0] !== undefined && (
                    <small>
                      needs <code>{conditions[0].text}</code>
                    </small>
                  )}
                </span>
                {reason !== undefined && <code>{label}</code>}
              </summary>
              {conditions.map((condition, index) => (
                <ConditionLine key={index} condition={condition} />
              ))}
            </details>
          );
        })}
      </div>
    </Panel>
  );
}
