import { thousands } from '@synod/tla/internal';
import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import { ValueMark } from '../components/ballot-diagram.js';
import { ConditionLine, ErrorMessage, Panel, Progress } from '../components/common.js';
import { describeStep, explainDisabledStep } from '../describe/step.js';
import { maxDisabledSteps } from '../limits.js';
import type { EnabledStep, StateText } from '../types.js';
import { distinction } from './distinguish.js';
import type { Model, StateDetails } from './use-model.js';

interface NextStepsProps {
  readonly details: StateDetails;
  readonly values: readonly string[];
  readonly takeStep: (step: EnabledStep) => void;
}

/** Lists the enabled steps. If a step narrows the valence (the set of decidable values), shows the remaining values. */
export function NextSteps({ details, values, takeStep }: NextStepsProps): JSX.Element {
  const { next, total = 0, stuttering: stutteringCount = 0, excludedBy = [], problem, valences } = details;
  const valence = valences?.[0] ?? [];
  const distinctions = useMemo(() => next?.map((step) => distinction(step, next)), [next]);
  return (
    <Panel title="Enabled steps">
      <ul class="choices steps-to-take">
        {next?.map((step, index) => {
          const valenceAfter = valences?.[index + 1];
          return (
            <li key={`${step.label} ${step.to}`}>
              <StepButton
                {...{ step, takeStep, values }}
                effect={distinctions?.[index] ?? ''}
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
      {problem !== undefined && <ErrorMessage problem={problem} />}
      {next?.length === 0 && problem === undefined && excludedBy.length === 0 && (
        <p class="muted">No enabled step changes the state.</p>
      )}
      {next !== undefined && total > next.length && (
        <p class="muted small">
          Only {next.length} of {thousands(total)} steps are listed.
        </p>
      )}
      {excludedBy.length > 0 && (
        <p class="muted small">Steps excluded by {excludedBy.join(' or ')} are not shown.</p>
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
  /** What tells the step from others with its label. */
  readonly effect: string;
  readonly takeStep: (step: EnabledStep) => void;
  /** The values that can still be decided after this step, if there are fewer than before. */
  readonly remaining: readonly string[] | undefined;
  readonly values: readonly string[];
}

function StepButton({ step, effect, takeStep, remaining, values }: StepProps): JSX.Element {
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
      {effect !== '' && description === (step.description ?? label) && <code>{effect}</code>}
    </button>
  );
}

/** Lists the steps that are disabled in this state. Each expands to show its false conjuncts. */
export function DisabledSteps({ state, details }: { state: StateText; details: StateDetails }): JSX.Element {
  return (
    <Panel
      title="Disabled steps"
      aside={details.disabled?.length === maxDisabledSteps && `at most ${maxDisabledSteps} are listed`}
    >
      <div class="disabled-steps">
        {details.disabled === undefined && <Progress>Evaluating guards…</Progress>}
        {details.disabled?.length === 0 && <p class="muted">None found.</p>}
        {details.disabled?.map(({ label, description, conditions }) => {
          const paxosReason = explainDisabledStep(label, state, conditions);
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

const maxInitialStates = 12;

/** Lists the other initial states. Each shows only the variables that differ from the current initial state. */
export function InitialStates(props: {
  model: Model;
  current: StateText;
  start: (step: EnabledStep) => void;
}): JSX.Element | null {
  const {
    model: { initial, initialCount, hasMoreInitial },
    current,
  } = props;
  if (initial.length < 2) return null;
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
          .filter((start) => differences(start) !== '')
          .slice(0, maxInitialStates)
          .map((start) => (
            <li key={start.to}>
              <button type="button" onClick={() => props.start(start)}>
                <code>{differences(start)}</code>
              </button>
            </li>
          ))}
      </ul>
      {initialCount > maxInitialStates + 1 && <p class="muted small">Only {maxInitialStates} are listed.</p>}
    </Panel>
  );
}
