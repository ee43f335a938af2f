variable "image" {}
variable "url" {}

resource "kubernetes_manifest" "settings" {
  manifest = yamldecode(<<-YAML
    apiVersion: v1
    kind: ConfigMap
    metadata: { name: shop-worker, namespace: default }
    data:
      image: ${var.image}
      url: ${format("%q", var.url)}
  YAML
  )
}
