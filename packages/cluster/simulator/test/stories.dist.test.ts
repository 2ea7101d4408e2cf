import { headerConstants, modelSpace, readTrace, validateTrace } from '@synod/conformance/internal';
import { Paxos } from '@synod/paxos';
import { type Constants, instantiate } from '@synod/spec';
import { interval, modelValue } from '@synod/tla';
import { describe, expect, it } from 'vitest';
import { traceOf } from '../src/paxos/run.js';
import { replay } from '../src/paxos/world.js';
import { productionProtocol } from '../src/simulation/protocols.js';
import { stories } from '../src/stories/catalog.js';
import { narrateStory, storySchedules } from '../src/stories/render.js';
import { claim, type Part, type Story } from '../src/stories/story.js';

const storyNamed = (name: string): Story => {
  const story = stories.find((candidate) => candidate.name === name);
  if (story === undefined) throw new Error(`unknown story ${name}`);
  return story;
};

/** Transforms every claim (checked assertion) of a narrated scenario, including its alternative continuations. */
function withClaims(
  story: Story,
  change: (part: Part & { type: 'claim' }) => Part & { type: 'claim' },
): Story {
  const transformPart = (part: Part): Part => {
    if (part.type === 'branch') return { ...part, parts: part.parts.map(transformPart) as typeof part.parts };
    return part.type === 'claim' ? change(part) : part;
  };
  return { ...story, parts: story.parts.map(transformPart) };
}

const claimsOf = (parts: readonly Part[]): readonly (Part & { type: 'claim' })[] =>
  parts.flatMap((part) =>
    part.type === 'claim' ? [part] : part.type === 'branch' ? claimsOf(part.parts) : [],
  );

describe('stories (update the golden files with vitest run packages/cluster/simulator -u)', () => {
  for (const story of stories) {
    it(`${story.name} matches its golden file`, async () => {
      const text = narrateStory(story);
      expect(Math.max(...text.split('\n').map((line) => line.length))).toBeLessThanOrEqual(100);
      await expect(text).toMatchFileSnapshot(`../stories/${story.name}.txt`);
    });

    for (const { name, schedule } of story.protocol === undefined ? storySchedules(story) : []) {
      it(`${story.name}, ${name}: every state and step conforms to Paxos.tla`, async () => {
        const run = replay(schedule, { observe: 'all' });
        expect(run.violations).toEqual([]);
        expect(run.schedule.moves).toEqual(schedule.moves);
        const trace = await readTrace({ chunks: traceOf(run).map((line) => `${line}\n`), file: name });
        const ballots = schedule.moves.map((move) => ('bal' in move ? (move.bal ?? 0) : 0));
        const fromHeader = headerConstants(trace, Paxos.constantNames);
        const constants: Constants = {
          ...fromHeader,
          None: modelValue('None'),
          Ballot: interval(0, Math.max(...ballots)),
        };
        const { outcome } = validateTrace(trace, modelSpace(instantiate(Paxos, constants)));
        expect(outcome).toMatchObject({ conforms: true });
      });
    }
  }
});

describe('claims are checked against the run', () => {
  for (const story of stories) {
    it(`${story.name} has claims, and throws if any is negated`, () => {
      const { length } = claimsOf(story.parts);
      expect(length).toBeGreaterThan(0);
      for (let i = 0; i < length; i += 1) {
        let count = 0;
        const negated = withClaims(story, (part) => {
          count += 1;
          return count - 1 === i ? claim(part.text, (state) => !part.holds(state)) : part;
        });
        expect(() => narrateStory(negated)).toThrow(`false claim in story ${story.name}`);
      }
    });
  }

  it('the state of the duelling proposers repeats with all ballots shifted by 2, and by no other offset', () => {
    for (const offset of [0, 1, 3, 4]) {
      const story = withClaims(storyNamed('duel'), (part) =>
        part.text.startsWith('The state has repeated')
          ? claim(part.text, ({ everything, remembered }) => everything(offset) === remembered('round'))
          : part,
      );
      expect(() => narrateStory(story)).toThrow('The state has repeated');
    }
  });

  it('forgotten-promise violates agreement only because of its seeded bug', () => {
    const story = storyNamed('forgotten-promise');
    const violations = (protocol = productionProtocol) =>
      storySchedules(story).flatMap(({ schedule }) => replay(schedule, { protocol }).violations);
    expect(violations(story.protocol).map(({ type }) => type)).toContain('agreement');
    expect(violations()).toEqual([]);
  });

  it('chosen-before-known throws without the deciding vote', () => {
    const story = storyNamed('chosen-before-known');
    const parts = story.parts.map((part) =>
      part.type === 'moves'
        ? {
            ...part,
            moves: part.moves.filter((move) => !('type' in move && move.type === '2a' && move.to === 'a2')),
          }
        : part,
    );
    expect(() => narrateStory({ ...story, parts })).toThrow('K is chosen, although no node');
  });

  it('stories that depend on adopting a reported value throw if proposers ignore reported votes', () => {
    const node: typeof productionProtocol.node = (id, cluster) => {
      const role = productionProtocol.node(id, cluster);
      return {
        ...role,
        step(state, input) {
          if (input.type !== 'message' || input.message.type !== '1b') return role.step(state, input);
          return role.step(state, { ...input, message: { ...input.message, mbal: -1, mval: undefined } });
        },
      };
    };
    const unaffected = new Set(['one-proposer', 'forgotten-promise', 'free-choice', 'duel', 'back-off']);
    const affected = stories.filter(({ name }) => !unaffected.has(name));
    expect(affected).toHaveLength(7);
    for (const story of affected) {
      expect(() => narrateStory(story, { protocol: { ...productionProtocol, node } })).toThrow(
        'false claim in story',
      );
    }
  });

  it('stories that depend on promises throw if acceptors vote below their promise', () => {
    const node: typeof productionProtocol.node = (id, cluster) => {
      const role = productionProtocol.node(id, cluster);
      return {
        ...role,
        step(state, input) {
          const { acceptor } = state;
          if (input.type !== 'message' || input.message.type !== '2a' || acceptor === undefined) {
            return role.step(state, input);
          }
          return role.step({ ...state, acceptor: { ...acceptor, maxBal: input.message.bal } }, input);
        },
      };
    };
    for (const name of ['duel', 'free-choice', 'six-acceptors']) {
      expect(() => narrateStory(storyNamed(name), { protocol: { ...productionProtocol, node } })).toThrow(
        'false claim in story',
      );
    }
  });
});
