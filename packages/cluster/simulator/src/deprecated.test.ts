import { expect, it } from 'vitest';
import * as simulator from './index.js';

it('still exports renamed values under their former names', () => {
  expect({ ...simulator }).toMatchObject({
    deployed: simulator.productionProtocol,
    deployedLog: simulator.productionLogProtocol,
    tellStory: simulator.narrateStory,
    tellLogStory: simulator.narrateLogStory,
  });
});
