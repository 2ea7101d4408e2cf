// Compares an ordinary reducer with TwoPhase.tla: `node two-phase-reducer.js FILE.tla PARTICIPANT...`.
import { assertEquivalent } from '@synod/conformance';

interface Message {
  readonly type: 'prepare' | 'yes' | 'no' | 'decision';
  readonly from?: string;
  readonly is?: string;
}

interface State {
  readonly coordinator: string;
  readonly yes: ReadonlySet<string>;
  readonly participant: Readonly<Record<string, string>>;
  readonly mail: ReadonlySet<Message>;
}

type Event =
  | { readonly type: 'AskAll' }
  | { readonly type: 'Decide'; readonly d: string }
  | { readonly type: 'CountYes' | 'VoteYes' | 'VoteNo'; readonly p: string }
  | { readonly type: 'Finish'; readonly p: string; readonly d: string };

const [, , file = '', ...participants] = process.argv;

const initial: State = {
  coordinator: 'idle',
  yes: new Set(),
  participant: Object.fromEntries(participants.map((p) => [p, 'working'])),
  mail: new Set(),
};

function wasSent({ mail }: State, { type, from, is }: Message): boolean {
  return [...mail].some((message) => message.type === type && message.from === from && message.is === is);
}

function reduce(state: State, event: Event): State {
  const { coordinator, yes, participant, mail } = state;
  switch (event.type) {
    case 'AskAll':
      if (coordinator !== 'idle') return state;
      return { ...state, coordinator: 'waiting', mail: new Set(mail).add({ type: 'prepare' }) };
    case 'CountYes':
      if (coordinator !== 'waiting' || !wasSent(state, { type: 'yes', from: event.p })) return state;
      return { ...state, yes: new Set(yes).add(event.p) };
    case 'Decide':
      if (coordinator !== 'waiting' || (event.d === 'commit' && yes.size < participants.length)) return state;
      return { ...state, coordinator: event.d, mail: new Set(mail).add({ type: 'decision', is: event.d }) };
    case 'VoteYes':
    case 'VoteNo': {
      if (participant[event.p] !== 'working' || !wasSent(state, { type: 'prepare' })) return state;
      const isYes = event.type === 'VoteYes';
      return {
        ...state,
        participant: { ...participant, [event.p]: isYes ? 'prepared' : 'abort' },
        mail: new Set(mail).add({ type: isYes ? 'yes' : 'no', from: event.p }),
      };
    }
    case 'Finish':
      if (participant[event.p] !== 'working' && participant[event.p] !== 'prepared') return state;
      if (!wasSent(state, { type: 'decision', is: event.d })) return state;
      return { ...state, participant: { ...participant, [event.p]: event.d } };
  }
}

const { states, programStates } = await assertEquivalent(file, { initial, reduce });
console.log(`${states} states, ${programStates} of the program`);
