import type { Guard } from '@synod/compiler/internal';
import { thousands } from '@synod/tla';
import type { JSX } from 'preact';
import { useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import { ErrorMessage } from '../components/common.js';
import type { SpecificationExplorer } from '../views/use-specification.js';
import { distinction } from './distinguish.js';

/** The enabled steps, as one row of buttons. */
export function StepChoices({ explorer }: { explorer: SpecificationExplorer }): JSX.Element {
  const { next, total = 0, excludedBy = [], problem } = explorer.details;
  const distinctions = useMemo(() => next?.map((step) => distinction(step, next)) ?? [], [next]);
  const group = useRef<HTMLDivElement>(null);
  // Taking a step replaces the buttons. The group holds the focus meanwhile, so that keyboard users keep their place.
  useLayoutEffect(() => {
    if (document.activeElement === group.current) group.current?.querySelector('button')?.focus();
  }, [next]);
  return (
    <div class="step-choices" role="group" aria-label="Enabled steps" tabIndex={-1} ref={group}>
      <span class="muted">{next?.length === 0 ? 'No enabled step changes the state.' : 'Take a step:'}</span>
      {next?.map((step, index) => (
        <button
          type="button"
          class="btn"
          key={`${step.label} ${step.to}`}
          title={step.description}
          onClick={() => {
            group.current?.focus();
            explorer.takeStep(step);
          }}
        >
          {step.label}
          {distinctions[index] !== '' && <small> {distinctions[index]}</small>}
        </button>
      ))}
      {next !== undefined && total > next.length && (
        <small>{thousands(total - next.length)} more are not listed.</small>
      )}
      {excludedBy.length > 0 && <small>Steps excluded by {excludedBy.join(' or ')} are not shown.</small>}
      {problem !== undefined && <ErrorMessage problem={problem} />}
    </div>
  );
}

interface SwitchesProps {
  readonly guards: readonly Guard[];
  readonly removed: readonly string[];
  readonly toggle: (id: string) => void;
}

/** One switch per guard of the concrete specification. */
export function GuardSwitches({ guards, removed, toggle }: SwitchesProps): JSX.Element {
  return (
    <div class="switches" role="group" aria-label="Guards">
      <h3>
        Guards{' '}
        <small>{guards.length === 0 ? 'none can be removed' : 'switch one off, then find a violation'}</small>
      </h3>
      {guards.map(({ id, action, text }) => (
        <button
          type="button"
          role="switch"
          key={id}
          aria-checked={!removed.includes(id)}
          onClick={() => toggle(id)}
        >
          <code>
            <b>{action}</b> <span>{text}</span>
          </code>
        </button>
      ))}
    </div>
  );
}
