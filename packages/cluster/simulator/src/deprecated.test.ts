import { expect, it } from 'vitest';
import * as simulator from './index.js';

it('still exports the narrators under their former names', () => {
  expect({ ...simulator }).toMatchObject({
    tellStory: simulator.narrateStory,
    tellLogStory: simulator.narrateLogStory,
  });
});
