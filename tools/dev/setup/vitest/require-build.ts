import { inject } from 'vitest';

if (!inject('isBuilt')) throw new Error('The build failed, so the tests would use old code.');
