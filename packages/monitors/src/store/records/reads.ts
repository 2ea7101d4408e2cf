import { eventOf, isCount, isNonEmptyString } from '../fields.js';
import type { MemberCheck, RecordClass, RecordViolation } from './record-class.js';

/** Where a read index came from: the answering member's clock entry at its request, and the leader's at the answer. */
interface Origin {
  readonly leader: string;
  readonly asked: number;
  readonly answered: number;
}

interface Response {
  /** The number of commands that the member knew to be chosen when the read arrived. */
  readonly seen: number;
  /** The number of commands in the state that the member read. */
  readonly applied: number;
}

/** `index` is absent if the member had received no read index that it requested after the read arrived. */
type Read = Response & { readonly action: 'Read'; readonly index?: number } & Partial<Origin>;

interface Answer {
  readonly action: 'Answer';
  readonly clock: readonly number[];
  readonly index: number;
}

type ReadRecord = Read | Answer | (Response & { readonly action: 'LocalRead' });

/** The number of answers kept for each leader. A read that is checked later is not compared with its answer. */
const maxAnswers = 16_384;

/** A linearizable read is not stale. `ReadCheck` shows that the leader's read index is; this links it to the response. */
export const readResponses: RecordClass<ReadRecord> = {
  name: 'reads',
  subject: 'the responses to linearizable reads',
  unit: 'read response',
  actions: {
    Read: eventOf(
      ['seen', 'applied', 'index', 'leader', 'asked', 'answered'],
      ({ seen, applied, index = 0, leader, asked, answered }) =>
        [seen, applied, index].every(isCount) &&
        (leader === undefined
          ? asked === undefined && answered === undefined
          : isNonEmptyString(leader) && isCount(asked) && isCount(answered)),
    ),
    LocalRead: eventOf(['seen', 'applied'], ({ seen, applied }) => isCount(seen) && isCount(applied)),
  },
  observes: ['Answer'],
  start(members) {
    const answers = members.map((): Answer[] => []);
    return (member) => new ResponseCheck(member, members, answers);
  },
};

class ResponseCheck implements MemberCheck<ReadRecord> {
  examined = 0;
  readonly #member: string;
  readonly #members: readonly string[];
  readonly #self: number;
  /** Each member's latest answers as a leader. None is missing between them. */
  readonly #answers: readonly Answer[][];

  constructor(member: string, members: readonly string[], answers: readonly Answer[][]) {
    this.#member = member;
    this.#members = members;
    this.#self = members.indexOf(member);
    this.#answers = answers;
  }

  check(record: ReadRecord): RecordViolation | undefined {
    if (record.action === 'Answer') {
      const own = this.#answers[this.#self];
      if (own !== undefined && own.push(record) >= 2 * maxAnswers) own.splice(0, maxAnswers);
      return undefined;
    }
    this.examined += 1;
    const because = record.action === 'Read' ? this.#staleness(record) : this.#localStaleness(record);
    return because === undefined ? undefined : { condition: 'FreshRead', because };
  }

  interrupt(): void {
    this.#answers[this.#self]?.splice(0);
  }

  #localStaleness({ seen, applied }: Response): string | undefined {
    if (applied >= seen) return undefined;
    return `${this.#member} responds from its state after command ${applied}, but command ${seen} was chosen before the read arrived`;
  }

  #staleness(read: Read): string | undefined {
    const { seen, applied, index, leader } = read;
    const member = this.#member;
    if (index === undefined)
      return `${member} responds without a read index that it requested after the read arrived`;
    if (applied < index)
      return `${member} responds from its state after command ${applied}, but the read index is ${index}`;
    if (index < seen)
      return `the read index is ${index}, but command ${seen} was chosen before the read arrived`;
    const lowest = leader === undefined ? undefined : this.#firstAnswer(read as Origin)?.index;
    if (lowest === undefined || lowest <= index) return undefined;
    return `the read index is ${index}, but every answer of ${leader} since the request has an index of at least ${lowest}`;
  }

  /** The leader's first answer after it had learned of the request. Undefined unless the trace shows that it is the first. */
  #firstAnswer({ leader, asked, answered }: Origin): Answer | undefined {
    const position = this.#members.indexOf(leader);
    const answers = this.#answers[position] ?? [];
    // Between two restarts, the entries of a clock never decrease.
    let [low, high] = [0, answers.length];
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((answers[middle]?.clock[this.#self] ?? 0) < asked) low = middle + 1;
      else high = middle;
    }
    const first = low > 0 ? answers[low] : undefined;
    return (first?.clock[position] ?? Infinity) <= answered ? first : undefined;
  }
}
