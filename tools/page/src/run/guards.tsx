import type { Guard } from '@synod/compiler/internal';
import type { JSX } from 'preact';
import { Panel } from '../components/common.js';

/** The guards of the model, and the ids of those that are switched off. */
export interface Switches {
  readonly guards: readonly Guard[];
  readonly off: readonly string[];
  readonly toggle: (id: string) => void;
  /** Whether they are those of the bundled Paxos, which have names. */
  readonly isPaxos: boolean;
}

const paxosGuardNames: { readonly [id: string]: string } = {
  'Phase1b.1': 'higher ballot',
  'Phase2a.1': 'one proposal',
  'Phase2a.2': 'quorum of promises',
  'Phase2a.3': 'safe value',
  'Phase2a.3.1': 'reported value',
  'Phase2a.3.2': 'highest vote',
  'Phase2b.1': 'promise kept',
};

export function GuardSwitch(props: { guard: Guard; switches: Switches; isCompact?: boolean }): JSX.Element {
  const {
    guard: { id, action, text },
    switches: { off, toggle, isPaxos },
    isCompact = false,
  } = props;
  const title = isPaxos ? `${action}, ${paxosGuardNames[id]}:` : action;
  return (
    <button
      type="button"
      role="switch"
      aria-label={`${title} ${text}`}
      aria-checked={!off.includes(id)}
      onClick={() => toggle(id)}
    >
      {!isCompact && (
        <code>
          <b>{title}</b> <span>{text}</span>
        </code>
      )}
    </button>
  );
}

export function GuardsPanel({ switches }: { switches: Switches }): JSX.Element | null {
  return switches.guards.length === 0 ? null : (
    <Panel title="Guards" aside="switch one off, then search">
      <div class="switches">
        {switches.guards.map((guard) => (
          <GuardSwitch key={guard.id} {...{ guard, switches }} />
        ))}
      </div>
    </Panel>
  );
}
