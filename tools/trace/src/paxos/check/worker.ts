import { serveJobs } from '@synod/tla/node';
import { type CheckJob, type CheckWord, checkModel, type Result } from './model.js';

serveJobs<CheckJob, Result, CheckWord>(checkModel);
