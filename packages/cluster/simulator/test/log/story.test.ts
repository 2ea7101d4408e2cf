import { describe, expect, it } from 'vitest';
import { logStories, narrateLogStory, productionLogProtocol, replayLog } from '../../src/index.js';
import type { LogStoryState } from '../../src/stories/log-story.js';
import { logStorySchedule } from '../../src/stories/log-story.js';
import { expectConforms } from './scenario.js';

describe.each(logStories.map((story) => [story.name, story] as const))(
  'the narrated scenario %s',
  (name, story) => {
    it('matches its golden file (update with vitest run packages/cluster/simulator -u)', async () => {
      const text = narrateLogStory(story);
      expect(Math.max(...text.split('\n').map(({ length }) => length))).toBeLessThanOrEqual(100);
      await expect(text).toMatchFileSnapshot(`../../stories/${name}.txt`);
    });

    it('is a behaviour of ReplicatedLog.tla, and replays from its schedule', () => {
      const schedule = logStorySchedule(story);
      const run = replayLog(schedule);
      expect(run.schedule).toEqual(schedule);
      expectConforms(run);
    });

    it('throws if any claim about the run is negated', () => {
      const { length } = story.parts;
      for (let negated = 0; negated < length; negated += 1) {
        const parts = story.parts.map((part, index) =>
          part.type === 'claim' && index === negated
            ? { ...part, holds: (now: LogStoryState) => !part.holds(now) }
            : part,
        );
        if (story.parts[negated]?.type !== 'claim') continue;
        expect(() => narrateLogStory({ ...story, parts })).toThrow(`false claim in story ${name}`);
      }
    });

    it('throws if the leader ignores reported votes', () => {
      const openReplica: typeof productionLogProtocol.openReplica = (options, recovered) => {
        const opened = productionLogProtocol.openReplica(options, recovered);
        const { replica } = opened;
        const step: typeof replica.step = (...inputs) =>
          replica.step(
            ...inputs.map((input) =>
              input.type === 'message' && input.message.type === '1b'
                ? { ...input, message: { ...input.message, votes: [] } }
                : input,
            ),
          );
        return {
          ...opened,
          replica: {
            step,
            checkpoint: () => replica.checkpoint(),
            get status() {
              return replica.status;
            },
          },
        };
      };
      expect(() => narrateLogStory(story, { protocol: { ...productionLogProtocol, openReplica } })).toThrow(
        'false claim in story',
      );
    });
  },
);
