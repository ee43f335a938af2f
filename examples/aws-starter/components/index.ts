export { type Bucket, type BucketOptions, bucket } from "./bucket.js";
export { type HttpApi, type HttpApiOptions, httpApi } from "./http-api.js";
export { type Lambda, type LambdaOptions, lambda } from "./lambda.js";
export { allow, type Link } from "./link.js";
export { awsName } from "./names.js";
export { type Queue, type QueueOptions, queue } from "./queue.js";
export { type QueueWorkerOptions, queueWorker } from "./queue-worker.js";
export { type StaticSite, type StaticSiteOptions, staticSite } from "./static-site.js";
export { type Table, type TableOptions, table } from "./table.js";
