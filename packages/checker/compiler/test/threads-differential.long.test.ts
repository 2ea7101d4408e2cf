import * as compiler from '@synod/compiler';
import { compareThreads } from './threads-differential.js';

compareThreads(compiler, 5000);
