import type { JSX } from 'preact';
import { describeStep, explainDisabledStep } from '../describe/step.js';
import type { EnabledStep, StateText } from '../types.js';
import type { StateDetails } from '../views/use-specification.js';
import { ValueMark } from './ballot-diagram.js';
import { ConditionLine, Panel, Progress } from './common.js';

interface NextStepsProps {
  readonly current: EnabledStep;
  readonly details: StateDetails;
  readonly values: readonly string[];
  readonly takeStep: (step: EnabledStep) => void;
}

/** Lists the enabled steps. If a step narrows the valence (the set of decidable values), shows the remaining values. */
export function NextSteps({ current, details, values, takeStep }: NextStepsProps): JSX.Element {
  const { next, valences } = details;
  const changingSteps = next?.filter(({ to }) => to !== current.to) ?? [];
  const stutteringCount = (next?.length ?? 0) - changingSteps.length;
  const valence = valences?.[0] ?? [];
  return (
    <Panel title="Enabled steps">
      <ul class="choices">
        {changingSteps.map((step) => {
          const valenceAfter = valences?.[(next?.indexOf(step) ?? 0) + 1];
          return (
            <li key={`${step.label} ${step.to}`}>
              <StepButton
                {...{ step, takeStep, values }}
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
      {next !== undefined && changingSteps.length === 0 && (
        <p class="muted">No enabled step changes the state.</p>
      )}
      {stutteringCount > 0 && (
        <p class="muted small">
          {stutteringCount} stuttering {stutteringCount === 1 ? 'step' : 'steps'} not shown.
        </p>
      )}
    </Panel>
  );
}

interface StepProps {
  readonly step: EnabledStep;
  readonly takeStep: (step: EnabledStep) => void;
  /** The values that can still be decided after this step, if there are fewer than before. */
  readonly remaining: readonly string[] | undefined;
  readonly values: readonly string[];
}

function StepButton({ step, takeStep, remaining, values }: StepProps): JSX.Element {
  const { description, label } = describeStep(step.label, step.state, step.description);
  return (
    <button type="button" onClick={() => takeStep(step)}>
      <span>{description}</span>
      {remaining !== undefined && (
        <span class="remaining-values">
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
      <div class="disabled-steps">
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
