import { type ArgumentsOf, type Asset, component, type Ref, resource } from "landform/config";
import { allow } from "./link.js";
import { awsName } from "./names.js";

export interface StaticSiteOptions {
  /** The result of `assets(directory)`. */
  readonly files: readonly Asset[];
  readonly overrides?: Partial<ArgumentsOf<"aws_cloudfront_distribution">>;
}

export interface StaticSite {
  readonly url: string;
  readonly bucket: Ref<string>;
  /** The target of an alias record in Route 53. */
  readonly domainName: Ref<string>;
  readonly zoneId: Ref<string>;
}

/** The ID of AWS's cache policy "CachingOptimized". */
const cachingOptimized = "658327ea-f89d-4fab-a63d-7e88639e58f6";

const contentTypes: Readonly<Record<string, string>> = {
  css: "text/css",
  html: "text/html",
  ico: "image/x-icon",
  jpg: "image/jpeg",
  js: "text/javascript",
  json: "application/json",
  png: "image/png",
  svg: "image/svg+xml",
  txt: "text/plain",
};

/** Files in a private bucket, which CloudFront serves over HTTPS. */
export function staticSite(name: string, { files, overrides }: StaticSiteOptions): StaticSite {
  return component(name, () => {
    const bucket = resource("aws_s3_bucket", "files", { bucket_prefix: `${awsName(name)}-` });
    for (const file of files) component(file.name, () => upload(file, bucket.id));

    const access = resource("aws_cloudfront_origin_access_control", "cdn", {
      name: awsName(name),
      origin_access_control_origin_type: "s3",
      signing_behavior: "always",
      signing_protocol: "sigv4",
    });
    const cdn = resource("aws_cloudfront_distribution", "cdn", {
      enabled: true,
      wait_for_deployment: false,
      default_root_object: "index.html",
      origin: {
        origin_id: "files",
        domain_name: bucket.bucket_regional_domain_name,
        origin_access_control_id: access.id,
      },
      default_cache_behavior: {
        target_origin_id: "files",
        allowed_methods: ["GET", "HEAD"],
        cached_methods: ["GET", "HEAD"],
        cache_policy_id: cachingOptimized,
        viewer_protocol_policy: "redirect-to-https",
      },
      restrictions: { geo_restriction: { restriction_type: "none" } },
      viewer_certificate: { cloudfront_default_certificate: true },
      ...overrides,
    });
    resource("aws_s3_bucket_policy", "files", {
      bucket: bucket.id,
      policy: allow({
        Action: "s3:GetObject",
        Resource: `${bucket.arn}/*`,
        Principal: { Service: "cloudfront.amazonaws.com" },
        Condition: { StringEquals: { "AWS:SourceArn": cdn.arn } },
      }),
    });
    return {
      url: `https://${cdn.domain_name}`,
      bucket: bucket.id,
      domainName: cdn.domain_name,
      zoneId: cdn.hosted_zone_id,
    };
  });
}

function upload(file: Asset, bucket: Ref<string>): void {
  resource("aws_s3_object", "file", {
    bucket,
    key: file.name,
    source: file.path,
    source_hash: file.sha256,
    content_type: contentTypes[file.name.split(".").at(-1) ?? ""],
    cache_control: "max-age=60", // A change then shows without an invalidation.
  });
}
